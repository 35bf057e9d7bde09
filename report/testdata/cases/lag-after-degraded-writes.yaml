# The sends that a slow disk has delayed reach the consumer in a burst.
name: lag-after-degraded-writes
duration: 100s
systems:
  rocketmq: {version: "5.3", broker: {flushDiskType: SYNC_FLUSH}}
streams: [{name: t, partitions: 2, producers: [{rate: 50, send: sync, maxInFlight: 4}], consumers: [{count: 1, process: 15ms}]}]
faults: [{at: 15s, duration: 30s, action: disk-slow, selector: broker-a-0, latency: 100ms}, {at: 25s, duration: 10s, action: client-crash, selector: consumer-0}]
x-must:
  - {side: read, rule: backlog.burst}
x-must-not:
  - {rule: backlog.overload}
