# A consumer that starts in the drain only checks what is there.
name: dead-letters-read-in-drain
duration: 100s
systems:
  rabbitmq: {version: "3.10", nodes: 1}
streams: [{name: t0, queue: {x-dead-letter-exchange: "", x-dead-letter-routing-key: dlq-0}, partitions: 1, producers: [{rate: 150}], consumers: [{fail: 60%, requeue: false}]}, {name: dlq, consumers: [{start: drain}]}]
faults: [{at: 5s, duration: 80s, action: disk-full, selector: n1, free: 56MB}, ]
x-must:
  - {side: write, kind: down, rule: rabbitmq.disk-alarm, to: 85..95}   # the node checks its disk within 10 s after the space is freed
x-must-not:
  - {side: read, kind: lagging}
