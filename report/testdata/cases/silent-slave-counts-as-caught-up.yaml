# Only housekeeping removes the slave.
name: silent-slave-counts-as-caught-up
duration: 110s
systems:
  rocketmq: {version: "5.1.4", mode: controller, broker: {allAckInSyncStateSet: true}}
streams:
  - {name: orders, partitions: 4, producers: [{rate: 60, send: sync, maxInFlight: 4}], consumers: [{count: 1}]}
faults:
  - {at: 15s, duration: 30s, action: power-loss, selector: replica}
  - {at: 45s, duration: 20s, action: pause, selector: primary}
x-view: result
x-must:
  - {side: write, rule: rocketmq.all-ack-housekeeping, setting: broker.haHousekeepingInterval=20000}
