# No broker serves the log in the end, but it was flushed.
name: consumed-log-stays-on-disk
duration: 30s
streams: [{name: o, partitions: 1, producers: [{rate: [{from: 0s, rate: 5}, {from: 4s, rate: 0}]}], consumers: [{count: 1}]}]
systems:
  kafka: {version: "4.1", brokers: 1, topic: {replication.factor: 1, flush.messages: 1}}
  rocketmq: {version: "4.9", slaves: 0, broker: {flushDiskType: SYNC_FLUSH}}
faults:
  - {at: 12s, selector: primary, action: power-loss, permanent: true}
x-must:
  - {metric: acked, value: 1..}
x-must-not:
  - {harm: discarded}
