# The last half message waits like all others, which is no downtime.
name: last-half-message
duration: 120s
systems:
  rocketmq: {version: "4.9", producer: {sendMessageInTransaction: true, sendUnknownRate: 0.1}}
streams: [{name: q, partitions: 4, producers: [{rate: 50, send: sync}], consumers: [{count: 1}]}]
faults: [{at: 30s, duration: 45s, action: client-crash, selector: producer-0}]
x-view: result
x-must:
  - {side: read, kind: degraded, rule: rocketmq.undecided-transaction}
x-must-not:
  - {side: read, kind: down}
