# The dropped messages of a producer without confirms say nothing about those of one with confirms.
name: rabbitmq-dropped-with-and-without-confirms
seed: 2808
duration: 19s
systems:
  rabbitmq:
    version: "3.9"
    nodes: 3
    quirks: [-confirm-without-store-sync]
    policy: {queue-master-locator: "random"}
streams:
  - name: t0
    producers:
      - {rate: 2, send: oneway}
  - name: t1
    partitions: 3
    consumers:
      - {}
  - name: t2
    producers:
      - {rate: 2}
operations:
  - {at: 17500ms, do: stop, selector: n3}
expect: {all: [lost > 0]}
