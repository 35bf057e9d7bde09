# The half messages were acknowledged before the crash.
name: undecided-at-producer-crash
duration: 130s
systems:
  rocketmq: {version: "4.9", mode: classic}
streams:
  - {name: ev, partitions: 4, producers: [{rate: 40, send: sync, sendMessageInTransaction: true, sendUnknownRate: 0.2}], consumers: [{count: 1}]}
faults: [{at: 30s, duration: 45s, action: client-crash, selector: producer-0}]
x-must:
  - {harm: reordered, rule: rocketmq.committed-late, setting: producer.sendMessageInTransaction}
x-must-not:
  - {text: "under way"}
