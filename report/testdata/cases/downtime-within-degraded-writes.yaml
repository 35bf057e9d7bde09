# The failures of degraded writes and of the downtime among them add up.
name: downtime-within-degraded-writes
duration: 100s
systems:
  rocketmq: {version: "4.5.2", broker: {flushDiskType: SYNC_FLUSH}}
streams:
  - {name: e, partitions: 4, producers: [{rate: 150}], consumers: [{count: 1}]}
faults: [{at: 15s, action: disk-slow, selector: primary, latency: 30ms, duration: 25s}]
x-must:
  - {side: write, kind: degraded, failed: 1..}
  - {side: write, kind: down, failed: 1..}
