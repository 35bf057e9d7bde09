# The pause after a failed message makes a queue lag, and several pauses in a row exceed the SLO.
name: orderly-retry-suspends-a-queue
duration: 30s
systems:
  rocketmq: {version: "4.9", mode: classic}
streams:
  - {name: t0, partitions: 2, producers: [{rate: 10}], consumers: [{count: 1, orderly: true, fail: 20%}]}
x-must:
  - {side: read, kind: lagging, rule: rocketmq.orderly-retry}
  - {side: read, kind: down, rule: rocketmq.orderly-retry, partitions: 1}
x-must-not:
  - {side: write}
  - {blocker: unknown}
