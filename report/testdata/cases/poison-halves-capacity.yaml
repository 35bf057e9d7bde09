# A poison message occupies one of two consumers, and its own wait is not that of the backlog.
name: poison-halves-capacity
duration: 90s
systems:
  rabbitmq: {version: "3.13"}
streams: [{name: q, producers: [{rate: 2}], consumers: [{count: 2, prefetch: 1, process: 900ms, poison: [p0-20]}]}]
faults: [{at: 40s, duration: 10s, action: stop, selector: n1}]
x-must:
  - {side: read, rule: backlog.waste}
x-must-not:
  - {side: read, kind: lagging, wait: 100..}
