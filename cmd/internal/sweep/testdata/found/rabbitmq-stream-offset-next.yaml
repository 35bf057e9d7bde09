# A consumer with x-stream-offset: next does not read the backlog.
name: rabbitmq-stream-offset-next
seed: 1236
duration: 1s
systems:
  rabbitmq:
    version: "4.0"
    nodes: 1
    queue: {x-queue-type: stream}
    consumer: {prefetch: 100, x-stream-offset: next}
streams:
  - name: t2
    backlog: {messages: 50}
    producers:
      - {rate: 2}
    consumers:
      - {}
expect: {all: [skipped == 50]}
