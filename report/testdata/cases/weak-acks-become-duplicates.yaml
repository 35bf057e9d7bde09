# A rerun that retries the same sends removes no cause.
name: weak-acks-become-duplicates
duration: 90s
systems:
  rocketmq: {version: "4.9.1", mode: classic, brokerGroups: 2, broker: {flushDiskType: SYNC_FLUSH}}
streams: [{name: t0, partitions: 4, producers: [{rate: 30, send: sync, maxInFlight: 16, sendMsgTimeout: 10000, resend: unknown}], consumers: [{}]}]
faults: [{at: 15s, action: disk-stall, selector: broker-a-0, ops: [sync], duration: 40s}]
x-reruns: true
x-must:
  - {harm: weak, status: FLUSH_DISK_TIMEOUT}
x-must-not:
  - {needs: timeout-eats-retries}
