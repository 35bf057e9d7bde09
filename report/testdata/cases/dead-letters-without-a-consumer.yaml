# A dead-letter queue that only keeps its messages is no violation, and they do not wait for their first consumers.
name: dead-letters-without-a-consumer
duration: 5s
systems: {rabbitmq: {version: "3.13", nodes: 1}}
streams:
  - {name: t, queue: {x-dead-letter-exchange: "", x-dead-letter-routing-key: parked-0}, producers: [{rate: 10}], consumers: [{fail: 20%, requeue: false}]}
  - {name: parked, producers: [{rate: 0}]}
x-must:
  - {event: harm, text: "as configured: dead-lettered"}
x-must-not:
  - {kind: degraded}
  - {harm: waiting}
