# No timer of the master removes the slave.
name: isolated-master-cannot-shrink-set
duration: 70s
systems:
  rocketmq: {version: "5.3", mode: controller, broker: {allAckInSyncStateSet: true}}
streams: [{name: t0, partitions: 2, producers: [{rate: 10}], consumers: [{}]}]
faults: [{at: 10s, duration: 30s, action: partition, selector: primary}]
x-must:
  - {side: write, rule: rocketmq.removal-needs-controller}
x-must-not:
  - {rule: rocketmq.all-ack-catch-up}
  - {rule: rocketmq.all-ack-housekeeping}
