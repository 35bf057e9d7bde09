# Every message that returns through the retry topic is out of order.
name: retries-reorder
duration: 40s
systems:
  rocketmq: {version: "4.9", mode: classic}
streams:
  - {name: t0, producers: [{rate: 10}], consumers: [{count: 1, fail: 10%}]}
x-must:
  - {harm: reordered, rule: rocketmq.retry-topic}
  - {event: scene, text: "fails to process 10%"}
  - {harm: reordered, count: 20..70}
