# A queue whose messages are all skipped is not idle.
name: skipped-queues-have-traffic
duration: 120s
systems:
  rocketmq: {version: "4.8"}
streams: [{name: t, partitions: 4, producers: [{rate: 20, tags: abc}], consumers: [{subExpression: a}, {subExpression: "*"}]}]
x-must:
  - {side: read, kind: down, rule: rocketmq.tags-differ}
  - {event: resumed, text: "of 4 queues"}
x-must-not:
  - {text: "with traffic"}
