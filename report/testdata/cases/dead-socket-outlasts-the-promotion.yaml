name: dead-socket-outlasts-the-promotion
duration: 30s
systems:
  rabbitmq: {version: "3.12", broker: {net_ticktime: 8}, policy: {ha-mode: all}}
streams:
  - {name: q, home: n1, producers: [{rate: 5, at: n1, heartbeat: 15s}]}
faults:
  - {at: 3s, action: power-loss, selector: n1}
x-view: result
x-must:
  - {side: write, rule: rabbitmq.dead-connection, host: [producer-0, n1]}
  - {harm: failed, rule: rabbitmq.dead-connection, setting: producer.heartbeat=15}
