# After a partition, the slave reaches the controller first.
name: running-master-is-replaced
duration: 100s
systems:
  rocketmq: {version: "5.0", mode: controller}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 50, send: sync}], consumers: [{count: 1}]}
faults:
  - {at: 20s, duration: 50s, action: partition, between: [broker-a-0+broker-a-1, controller]}
x-must:
  - {event: noticed, text: "although the master, broker-a-0, is running"}
