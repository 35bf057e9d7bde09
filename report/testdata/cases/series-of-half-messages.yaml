# By chance several messages in a row wait for their check.
name: series-of-half-messages
duration: 150s
seed: 4
systems:
  rocketmq: {version: "4.5.2"}
streams: [{name: t, partitions: 4, producers: [{rate: 10, send: sync, sendMessageInTransaction: true, sendUnknownRate: 0.5}], consumers: [{count: 1}]}]
x-must:
  - {side: read, kind: degraded, rule: rocketmq.undecided-transaction}
x-must-not:
  - {kind: down, partitions: 4..}
