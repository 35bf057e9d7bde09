# Neither the power loss nor the ineffective fsync alone makes the group skip messages.
name: reruns-find-two-faults
duration: 80s
systems:
  rocketmq: {version: "4.9", slaves: 0, broker: {flushDiskType: SYNC_FLUSH}}
streams: [{name: t0, partitions: 4, producers: [{rate: 60, send: sync, maxInFlight: 8}], consumers: [{count: 1}]}]
faults: [{at: 10s, duration: 21s, action: disk-lie, selector: "broker-a-0"}, {at: 30s, duration: 10s, action: power-loss, selector: "broker-a-0", crash: all}, ]
x-reruns: true
x-says:
  - "Reruns: this does not occur without the ineffective fsync on broker-a-0 at 10.0 s, nor without the power loss"
x-never:
  - "does not occur without the power loss"
