# The checks are frequent.
name: transaction-check-skips-recent
duration: 70s
systems:
  rocketmq: {version: "5.3", broker: {transactionTimeOut: 40000, transactionCheckInterval: 2000}}
streams: [{name: t0, partitions: 2, producers: [{rate: 10, send: sync, sendMessageInTransaction: true, sendUnknownRate: 0.3}], consumers: [{}]}]
x-must:
  - {side: read, rule: rocketmq.check-skips-recent, setting: broker.transactionTimeOut}
