# The previous owner is healthy, and its lock does not expire.
name: orderly-consumer-unlocks-late
duration: 70s
systems:
  rocketmq: {version: "4.9"}
streams: [{name: t0, partitions: 2, producers: [{rate: 10}], consumers: [{orderly: true, process: 150ms}, {orderly: true, process: 10ms, start: 20s}]}]
x-must:
  - {side: read, rule: rocketmq.delayed-unlock}
x-must-not:
  - {names: rebalanceLockMaxLiveTime}
