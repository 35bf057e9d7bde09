# Unconfirmed messages wait for a paused node until their connection is closed.
name: unconfirmed-in-closed-connection
duration: 120s
systems:
  rabbitmq: {version: "3.5.6", nodes: 1}
streams:
  - {name: t0, partitions: 1, producers: [{rate: 40, confirms: false, delivery_mode: 1, heartbeat: 10}], consumers: [{prefetch: 1, process: 5ms, heartbeat: 10}]}
faults:
  - {at: 10s, action: pause, selector: n1, duration: 8s}
  - {at: 40s, action: pause, selector: n1, duration: 40s}
x-must:
  - {harm: lost, rule: [harm.unnoticed, rabbitmq.only-node, common.server-paused], host: n1}
