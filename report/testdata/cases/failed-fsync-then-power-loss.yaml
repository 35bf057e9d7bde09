# SYNC_FLUSH acknowledged what was never flushed.
name: failed-fsync-then-power-loss
duration: 120s
systems:
  rocketmq: {version: "4.9", slaves: 0, broker: {flushDiskType: SYNC_FLUSH}}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 50, send: sync, maxInFlight: 8}], consumers: [{count: 1, process: 30ms}]}
faults: [{at: 15s, duration: 20s, action: disk-error, selector: primary, ops: [sync], error: EIO}, {at: 34s, duration: 5s, action: power-loss, selector: primary}]
x-must:
  - {harm: discarded, rule: rocketmq.sync-error-ignored}
