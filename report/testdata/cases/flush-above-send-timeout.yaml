# More send threads would not help.
name: flush-above-send-timeout
duration: 120s
systems:
  rocketmq: {version: "4.4", broker: {flushDiskType: SYNC_FLUSH}}
streams:
  - {name: ev, partitions: 4, producers: [{rate: 10, send: sync, sendMsgTimeout: 60, resend: unknown}], consumers: [{count: 1}]}
faults: [{at: 20s, duration: 30s, action: disk-slow, selector: primary, latency: 80ms, ops: [sync]}, ]
x-must:
  - {side: write, rule: rocketmq.flush-exceeds-timeout, names: 60}
x-must-not:
  - {rule: rocketmq.send-threads}
