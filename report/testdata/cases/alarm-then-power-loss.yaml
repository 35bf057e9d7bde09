# The send was blocked before its node failed.
name: alarm-then-power-loss
duration: 100s
seed: 6
systems:
  rabbitmq: {version: "3.7", nodes: 1}
streams:
  - {name: ev, partitions: 1, producers: [{rate: 50, declare: reconnect}], consumers: [{prefetch: 10, process: 25ms}]}
faults:
  - {at: 20s, duration: 25s, action: memory, selector: "n1", used: 90%}
  - {at: 45s, duration: 10s, action: wipe, selector: "n1"}
x-must:
  - {harm: unknown, rule: [harm.still-waiting, rabbitmq.memory-alarm, harm.lost-power], host: n1, setting: broker.vm_memory_high_watermark}
x-must-not:
  - {rule: rabbitmq.sent-to-dead-host}
