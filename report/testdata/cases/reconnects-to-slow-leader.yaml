# A producer without a connection does not wait for replication.
name: reconnects-to-slow-leader
duration: 90s
systems:
  rocketmq: {version: "4.9", mode: dledger}
streams: [{name: t0, partitions: 4,  producers: [{rate: 40}], consumers: [{count: 1}]}]
faults: [{at: 15s, duration: 35s, action: delay, selector: primary, direction: from, latency: 3s}]
x-must:
  - {side: write, rule: rocketmq.connect-timeout, names: 3000}
