# A full disk only diverts sends, which wait for the slow one.
name: rejected-at-once
duration: 150s
systems:
  rocketmq: {version: "5.3", brokerGroups: 2, broker: {flushDiskType: SYNC_FLUSH}}
streams: [{name: orders, partitions: 4, producers: [{rate: 50, send: sync, maxInFlight: 4}], consumers: [{count: 1}]}]
faults: [{at: 60s, duration: 50s, action: disk-full, fill: 95%, selector: master(a)}, {at: 80s, duration: 45s, action: disk-slow, latency: 200ms, selector: master(b)}]
x-view: result
x-must:
  - {side: write, rule: common.disk-slow, host: broker-b-0}
x-must-not:
  - {rule: rocketmq.disk-full}
