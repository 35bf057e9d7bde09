# The new leader cannot commit its log, because its only follower rejects entries.
name: new-leader-waits-for-full-follower
duration: 120s
systems:
  rocketmq: {version: "4.9", mode: dledger}
streams: [{name: t, partitions: 2, producers: [{rate: 20}], consumers: [{count: 1}]}]
faults:
  - {at: 10s, duration: 60s, action: disk-full, selector: replica, fill: 96%}
  - {at: 35s, duration: 45s, action: kill, selector: primary}
x-must:
  - {side: write, rule: rocketmq.dledger-majority}
