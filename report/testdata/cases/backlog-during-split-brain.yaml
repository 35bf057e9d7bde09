# Consumers that work at full speed do not lag because of a split brain.
name: backlog-during-split-brain
duration: 150s
systems:
  rabbitmq: {version: "3.7", policy: {ha-mode: all, ha-sync-mode: automatic}}
streams:
  - {name: t0, producers: [{rate: 20, at: n2}], consumers: [{count: 2, prefetch: 4, process: 40ms, at: n1}]}
faults:
  - {at: 20s, action: pause, selector: n1, duration: 100s}
x-must:
  - {side: read, rule: backlog.group-capacity, names: 50}
x-must-not:
  - {rule: rabbitmq.two-masters}
