name: no-time-for-a-retry
duration: 90s
systems:
  rocketmq: {version: "5.3", mode: acting-master, brokerGroups: 2}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 30}], consumers: [{process: 50ms}]}
faults: [{at: 15s, action: partition, between: [broker-a-0, broker-a-1], duration: 20s}, {at: 30s, action: wipe, selector: broker-a-0, duration: 25s}]
x-must:
  - {harm: unknown, status: RemotingTooMuchRequestException}
x-must-not:
  - {rule: rocketmq.async-not-retried}
  - {rule: rocketmq.retry-fails-too}
  - {rule: rocketmq.selected-queue}
