# A policy limits the age of a stream's messages.
name: rabbitmq-max-age-in-a-policy
seed: 863
duration: 22s
systems:
  rabbitmq:
    version: "3.9"
    nodes: 1
    queue: {x-queue-type: stream}
streams:
  - name: t0
    policy: {max-age: 10s, stream-max-segment-size-bytes: 20000}
    producers:
      - {rate: 8}
expect: {all: [lost.retention > 0]}
