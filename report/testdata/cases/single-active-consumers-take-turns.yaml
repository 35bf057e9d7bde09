# Their capacities do not add up.
name: single-active-consumers-take-turns
duration: 150s
systems:
  rabbitmq: {version: "4.3", broker: {consumer_timeout: 60000}, queue: {x-queue-type: quorum}}
streams:
  - {name: orders, partitions: 1, producers: [{rate: 3}], consumers: [{count: 2, orderly: true, prefetch: 200, process: 500ms}], backlog: {messages: 200}}
x-must:
  - {side: read, rule: backlog.active-capacity, names: 2}
  - {event: failure, text: "simulated as before 4.3"}
x-must-not:
  - {rule: backlog.group-capacity}
