# A one-way send counts as acknowledged although the broker never committed it.
name: kafka-oneway-send-is-truncated
seed: 620
duration: 28s
systems:
  kafka:
    version: "2.8"
    brokers: 3
    coordination: zookeeper
    zookeepers: 1
    producer: {acks: all, delivery.timeout.ms: 8000, request.timeout.ms: 5000}
streams:
  - name: t0
    producers:
      - {rate: 4, send: oneway}
faults:
  - {name: f1, at: 8s, duration: 19s, action: pause, selector: primary, optional: true}
expect: {all: [lost.unreplicated-tail > 0]}
