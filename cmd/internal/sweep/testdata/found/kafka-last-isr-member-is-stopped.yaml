# An operator has stopped the last member of the ISR. The offline partition is a result, not an invalid run.
name: kafka-last-isr-member-is-stopped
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
      - {process: 1s, max.poll.records: 1, max.partition.fetch.bytes: 1024} # it still has messages to fetch when the broker stops
faults:
  - {name: f1, at: 25s, duration: 1s, action: power-loss, selector: zone(b), optional: true}
  - {name: f2, at: 29s, duration: 1s, action: power-loss, selector: primary, optional: true}
operations:
  - {at: 27300ms, do: stop, selector: broker-3}
expect: {all: [stranded > 0]}
