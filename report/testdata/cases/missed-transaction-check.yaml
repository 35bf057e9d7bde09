# A check without a producer costs a whole interval.
name: missed-transaction-check
duration: 150s
seed: 2
systems:
  rocketmq: {version: "4.5.2"}
streams: [{name: ev, partitions: 4, producers: [{rate: 40, send: sync, sendMessageInTransaction: true, sendUnknownRate: 0.1}], consumers: [{count: 1}]}]
faults: [{at: 40s, action: client-crash, selector: "producer-0", duration: 40s},]
x-must:
  - {side: read, rule: rocketmq.check-without-producer}
