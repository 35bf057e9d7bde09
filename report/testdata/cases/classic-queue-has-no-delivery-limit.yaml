# The header gives a delivery limit only for quorum queues.
name: classic-queue-has-no-delivery-limit
duration: 90s
systems:
  rabbitmq: {version: "4.0"}
streams:
  - {name: work, home: n1, queue: {x-queue-type: quorum, x-delivery-limit: 3, x-dead-letter-exchange: '', x-dead-letter-routing-key: dlq-0}, producers: [{rate: 60, at: n1}], consumers: [{count: 2, at: n1, prefetch: 10, process: 5ms, poison: 2%}]}
  - {name: dlq, home: n3, consumers: [{at: n2, group: ops}]}
faults:
  - {at: 20s, action: kill, selector: n3, duration: 30s}
x-must:
  - {event: scene, text: "x-delivery-limit=3 (work)"}
x-must-not:
  - {event: scene, names: x-delivery-limit=20}
