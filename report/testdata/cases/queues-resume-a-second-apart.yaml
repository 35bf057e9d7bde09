# The retry topic has no part in the downtime.
name: queues-resume-a-second-apart
duration: 120s
systems:
  rocketmq: {version: "4.9", mode: dledger}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 40, send: sync}], consumers: [{count: 2, fail: 10%}]}
faults: [{at: 45s, duration: 30s, action: kill, selector: primary}]
x-must:
  - {side: read, kind: down}
x-must-not:
  - {side: read, kind: down, rule: rocketmq.retry-delay}
