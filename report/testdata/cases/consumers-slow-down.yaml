# A consumer of 10 ms per message becomes ten times slower for 30 s, so messages pile up.
name: consumers-slow-down
duration: 60s
systems:
  kafka: {version: "4.2"}
  rocketmq: {version: "5.3"}
  rabbitmq: {version: "4.2"}
streams:
  - {name: t, producers: [{rate: 50}], consumers: [{count: 1, process: 10ms}]}
faults:
  - {at: 10s, duration: 30s, action: cpu, selector: consumers, factor: 10}
x-view: report
x-golden: true
x-must:
  - {side: read, rule: backlog.capacity, names: 100}
  - {system: kafka, side: read, kind: lagging, length: 50..55}
  - {system: rocketmq, side: read, kind: lagging, length: 50..55}
  - {system: rabbitmq, side: read, kind: lagging, length: 50..55}
x-must-not:
  - {side: write, kind: down}
