# A static leader keeps its assignment, although partitions were added while it was away.
name: kafka-static-leader-misses-partitions
seed: 700373
duration: 17s
drain: {quiet: 320s}
systems:
  kafka:
    version: "4.1"
    brokers: 3
    coordination: kraft
    controllers: combined
    assignment: [[3, 2, 1]]
    producer: {metadata.max.age.ms: 3000}
    consumer: {group.instance.id: member}
streams:
  - name: t0
    producers:
      - {rate: 10}
    consumers:
      - {}
faults:
  - {name: f1, at: 2s, duration: 14s, action: stop, selector: consumers, optional: true}
operations:
  - {at: 12100ms, do: add-partitions, topic: t0, partitions: 6}
