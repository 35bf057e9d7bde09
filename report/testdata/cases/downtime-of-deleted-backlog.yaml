# The messages that waited are lost, and counted there.
name: downtime-of-deleted-backlog
duration: 70s
systems:
  rabbitmq: {version: "3.13", queue: {exclusive: true}}
streams:
  - {name: orders, partitions: 1, producers: [{rate: 40}], consumers: [{prefetch: 5, process: 30ms}]}
operations:
  - {at: 30s, do: restart-client, selector: consumers, took: 8s}
x-must:
  - {side: read, kind: down, entry: resumed, length: 7.5..9}
x-must-not:
  - {text: "was waiting by then"}
