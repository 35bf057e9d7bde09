# An exclusive queue confirms before it writes, even if it is declared durable.
name: rabbitmq-exclusive-queue-is-transient
seed: 100228
duration: 13s
systems:
  rabbitmq:
    version: "3.11"
    nodes: 1
    boot: 1s
streams:
  - name: t0
    queue: {exclusive: true}
    producers:
      - {rate: 25}
    consumers:
      - {process: 60ms, prefetch: 50}
faults:
  - {name: f1, at: 11s, duration: 1s, action: power-loss, selector: n1, optional: true}
expect: {all: [lost > 0]}
