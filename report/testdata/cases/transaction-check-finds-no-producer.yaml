# More frequent checks would not help.
name: transaction-check-finds-no-producer
duration: 130s
systems:
  rocketmq: {version: "4.9"}
streams: [{name: t0, partitions: 2, producers: [{rate: 10, send: sync, sendMessageInTransaction: true, sendUnknownRate: 0.3}], consumers: [{}]}]
faults: [{at: 10s, duration: 100s, action: client-crash, selector: producer-0}]
x-must:
  - {side: read, rule: rocketmq.check-without-producer}
