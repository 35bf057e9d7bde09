# Deleting a stream deletes its messages.
name: rabbitmq-stream-is-deleted
seed: 438
duration: 27s
systems:
  rabbitmq:
    version: "4.0"
    nodes: 2
    queue: {x-queue-type: stream}
streams:
  - name: t0
    producers:
      - {rate: [{from: 0s, rate: 4}, {from: 18600ms, rate: 5000}, {from: 18800ms, rate: 4}]}
operations:
  - {at: 25600ms, do: delete-queue, queue: t0-0}
expect: {all: [lost.retention > 0]}
