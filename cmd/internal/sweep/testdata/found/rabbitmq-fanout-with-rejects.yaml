# One of two queues drops rejected messages.
name: rabbitmq-fanout-with-rejects
seed: 1310
duration: 5s
systems:
  rabbitmq:
    version: "3.10"
    nodes: 1
    policy: {ha-mode: exactly, ha-params: 2}
    consumer: {requeue: false}
streams:
  - name: t0
    producers:
      - {rate: [{from: 0s, rate: 4}, {from: 8s, rate: 5000}, {from: 8200ms, rate: 4}], to: [sink]}
    consumers:
      - {fail: 10%}
  - name: sink
expect: {all: [skipped > 0]}
