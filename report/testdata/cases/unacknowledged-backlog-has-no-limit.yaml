# Limits do not apply to delivered messages.
name: unacknowledged-backlog-has-no-limit
duration: 150s
systems:
  rabbitmq: {version: "3.13", nodes: 3, broker: {vm_memory_high_watermark: 0.4}}
streams: [{name: t0, messageSize: 64KiB, producers: [{rate: 40}], consumers: [{prefetch: 0, process: 200ms}]}, {name: other, producers: [{rate: 10}], consumers: [{prefetch: 10}]}]
cpu: {memory: 512MiB}
x-must:
  - {side: write, rule: [rabbitmq.backlog-unacknowledged, rabbitmq.memory-alarm], host: n1, setting: broker.vm_memory_high_watermark, names: t0-0}
x-must-not:
  - {rule: rabbitmq.backlog-of-slow-consumers}
  - {names: x-max-length}
