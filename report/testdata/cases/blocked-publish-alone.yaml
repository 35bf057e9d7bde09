# This producer fills its send buffer within 2 s, so amqp091-go blocks with its own heartbeat too.
name: blocked-publish-alone
duration: 130s
systems:
  rabbitmq: {version: "4.2", nodes: 2}
streams: [{name: t, messageSize: 1KiB, home: n2, producers: [{rate: 50, at: n1}], consumers: [{at: n2}]}]
faults: [{at: 5s, duration: 120s, action: partition, between: [producer-0, n1]}]
x-must:
  - {side: write, rule: rabbitmq.publish-stuck}
x-must-not:
  - {rule: rabbitmq.stuck-by-defaults}
