# Retries wait longer while no consumer reads the retry topic.
name: retry-topic-without-consumer
duration: 100s
systems:
  rocketmq: {version: "5.3", mode: controller, producer: {sendMessageInTransaction: true}}
streams:
  - {name: t0, partitions: 2, producers: [{rate: 30, send: sync}], consumers: [{count: 1, fail: 3%}]}
faults:
  - {at: 25s, action: power-loss, selector: primary, duration: 15s}
x-view: result
x-must:
  - {side: read, rule: rocketmq.retry-topic-unassigned}
