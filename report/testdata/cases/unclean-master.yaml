name: unclean-master
duration: 40s
systems: {rocketmq: {version: "5.3", mode: controller, broker: {enableElectUncleanMaster: true}}}
streams: [{name: orders, producers: [{rate: 5, send: sync}]}]
faults:
  - {at: 3s, duration: 30s, action: partition, between: [broker-a-0, broker-a-1]}
  - {at: 28s, duration: 8s, action: kill, selector: broker-a-0}
x-must:
  - {event: takes-over, text: "although it is not in the SyncStateSet"}
