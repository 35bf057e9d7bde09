# The slave is never far enough behind to be removed.
name: slow-slave-stays-in-sync-state-set
duration: 70s
systems:
  rocketmq: {version: "5.3", mode: controller, broker: {allAckInSyncStateSet: true}}
streams: [{name: t0, partitions: 2, producers: [{rate: 10}], consumers: [{}]}]
faults: [{at: 10s, duration: 30s, action: delay, between: [broker-a-0, broker-a-1], latency: 800ms}]
x-must:
  - {side: write, rule: rocketmq.all-ack, setting: broker.allAckInSyncStateSet}
x-must-not:
  - {names: haMaxTimeSlaveNotCatchup}
