# Most sends are rejected, and only a few time out.
name: busy-behind-a-slow-flush
duration: 70s
systems:
  rocketmq: {version: "4.3", broker: {flushDiskType: SYNC_FLUSH}}
streams: [{name: t, partitions: 4, producers: [{rate: 40, send: sync, maxInFlight: 8}], consumers: [{count: 2}]}]
faults: [{at: 20s, duration: 20s, action: disk-slow, ops: [sync], latency: 6s, selector: primary}]
x-must:
  - {side: write, rule: rocketmq.busy-behind-flush, setting: broker.flushDiskType}
