# The processing time of one queue is no downtime, although the group also has a fast consumer.
name: slow-queue-in-a-fast-group
duration: 200s
systems:
  rabbitmq: {version: "3.12", broker: {consumer_timeout: 60000}}
streams:
  - {name: reports, backlog: {messages: 120}, producers: [{rate: 0.2}], consumers: [{prefetch: 0, process: 2s}, {prefetch: 0, process: 2s, start: 10s}]}
  - {name: mails, producers: [{rate: 20}], consumers: [{prefetch: 10, process: 20ms}]}
operations:
  - {at: 40s, do: restart-client, selector: consumer-2, took: 10s}
x-must:
  - {side: read, kind: down, entry: resumed, length: 9.5..10.5}
