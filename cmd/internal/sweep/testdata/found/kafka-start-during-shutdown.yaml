# The shutdown takes half a minute. The start waits for its end, so the last member of the ISR returns.
name: kafka-start-during-shutdown
seed: 8104186
duration: 31s
drain: {quiet: 60s}
systems:
  kafka:
    version: "2.8"
    brokers: 4
    coordination: zookeeper
    zookeepers: 3
    zones: [a, b]
streams:
  - name: t0
    producers:
      - {rate: 5}
    consumers:
      - {}
faults:
  - {name: f1, at: 25s, duration: 1s, action: power-loss, selector: zone(b), optional: true}
  - {name: f2, at: 29s, duration: 1s, action: power-loss, selector: primary, optional: true}
operations:
  - {at: 27300ms, do: stop, selector: broker-3}
  - {at: 30s, do: start, selector: broker-3}
expect: {all: [stranded == 0]}
