# Sends into a dead connection get no confirm, however early a mirror is promoted.
name: unknown-on-dead-connection
duration: 150s
systems:
  rabbitmq: {version: "3.11", policy: {ha-mode: all, ha-sync-mode: automatic}}
streams:
  - {name: t0, producers: [{rate: 20, at: n1, heartbeat: 10, interrupt_blocked_publish: true}], consumers: [{count: 2, prefetch: 1, process: 20ms, at: n1}]}
faults:
  - {at: 20s, action: power-loss, selector: n1, duration: 80s}
x-must:
  - {harm: unknown, rule: rabbitmq.sent-to-dead-host}
