# The delays are short, but the consumer finds the retry topic late.
name: retries-wait-for-retry-topic
duration: 70s
systems:
  rocketmq: {version: "4.9", broker: {messageDelayLevel: "1s 1s 2s 2s 2s 2s"}}
streams: [{name: t0, partitions: 2, producers: [{rate: 10}], consumers: [{fail: 10%}]}]
x-must:
  - {side: read, rule: rocketmq.retry-topic-unassigned}
x-must-not:
  - {rule: rocketmq.pop-retry}
