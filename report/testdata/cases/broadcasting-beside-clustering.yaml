# Each group has the cause of its own mode.
name: broadcasting-beside-clustering
duration: 60s
systems:
  rocketmq: {version: "4.9", mode: classic}
streams:
  - {name: ev, partitions: 4, producers: [{rate: 50, send: sync}], consumers: [{group: cache, messageModel: BROADCASTING, fail: 5%}, {group: db, fail: 5%, maxReconsumeTimes: 1}]}
x-must:
  - {harm: skipped, rule: rocketmq.out-of-retries, setting: consumer.maxReconsumeTimes=1}
  - {harm: skipped, by: messageModel=BROADCASTING, rule: harm.not-guaranteed}
  - {side: read, rule: rocketmq.single-retry-delay}
