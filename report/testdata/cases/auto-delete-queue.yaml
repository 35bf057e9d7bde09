name: auto-delete-queue
duration: 10s
systems: {rabbitmq: {version: "3.13", nodes: 1, queue: {auto-delete: true, durable: false}}}
streams: [{name: events, producers: [{rate: 10}], consumers: [{count: 1}]}]
operations: [{at: 4s, do: restart-client, selector: consumer-0, took: 2s}]
x-must:
  - {harm: lost, cause: unroutable, by: auto-delete, rule: harm.not-guaranteed}
  - {event: failure, text: "is deleted, because the last consumer has left"}
x-must-not:
  - {text: "node goes down"}
