# The pause after a failed message is part of the lag.
name: orderly-retry-is-no-downtime
duration: 30s
systems:
  rocketmq: {version: "4.9", mode: classic}
streams:
  - {name: t0, partitions: 2, producers: [{rate: 10}], consumers: [{count: 1, orderly: true, fail: 20%}]}
x-must:
  - {side: read, kind: lagging, rule: rocketmq.orderly-retry, length: 29..}
x-must-not:
  - {kind: down}
