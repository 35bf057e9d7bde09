# A consumer that polls gets the same poison message for good, and has nothing in hand when the run ends.
name: rabbitmq-poller-requeues-poison
seed: 8103912
duration: 1s
systems:
  rabbitmq:
    version: "3.7"
    nodes: 2
streams:
  - name: t0
    backlog: {messages: 400}
    producers:
      - {rate: 1}
    consumers:
      - {basic.get.pause.ms: 50, poison: 2%}
