# That election takes the running broker out of the SyncStateSet.
name: dead-slave-is-elected
duration: 100s
systems:
  rocketmq: {version: "5.1.0", mode: controller}
streams:
  - {name: orders, partitions: 4, producers: [{rate: 60, send: sync, maxInFlight: 8}], consumers: [{count: 1}]}
faults:
  - {at: 15s, duration: 30s, action: power-loss, selector: "replica"}
  - {at: 20s, duration: 5s, action: kill, selector: "primary"}
x-must:
  - {event: noticed, text: "unaware that broker-a-1 has failed, elects it master"}
