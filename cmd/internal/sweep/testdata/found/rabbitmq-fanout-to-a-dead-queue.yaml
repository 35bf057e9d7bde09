# 3.7 confirms messages in flight to a dead queue, while another queue has them.
name: rabbitmq-fanout-to-a-dead-queue
seed: 288
duration: 8s
systems:
  rabbitmq:
    version: "3.7"
    nodes: 2
streams:
  - name: t0
    producers:
      - {rate: 32, count: 2, to: [sink]}
    consumers:
      - {}
  - name: sink
faults:
  - {name: f1, at: 6s, duration: 1s, action: power-loss, selector: brokers, stagger: 3s, optional: true}
expect: {all: [skipped > 0]}
