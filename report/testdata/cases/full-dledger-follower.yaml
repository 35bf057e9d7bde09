# A DLedger follower with a full disk is no part of a majority.
name: full-dledger-follower
duration: 160s
systems:
  rocketmq: {version: "4.9", mode: dledger}
streams: [{name: q, partitions: 4, producers: [{rate: 50, send: sync}], consumers: [{count: 1}]}]
faults: [{at: 20s, duration: 100s, action: disk-full, selector: broker-a-1, fill: 98%},{at: 70s, duration: 30s, action: stop, selector: broker-a-2, },]
x-must:
  - {side: write, rule: rocketmq.follower-disk-full, host: broker-a-1}
  - {side: write, kind: down, entry: resumed}
