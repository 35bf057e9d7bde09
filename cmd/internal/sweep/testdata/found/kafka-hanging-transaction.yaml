# A power loss takes the marker of a transaction, which then never ends.
name: kafka-hanging-transaction
seed: 1127
duration: 23s
drain: {quiet: 320s}
systems:
  kafka:
    version: "3.9"
    brokers: 2
    coordination: kraft
    controllers: 1
    topic: {replication.factor: 2}
    producer: {transactional.id: tx}
    consumer: {isolation.level: read_committed}
streams:
  - name: t0
    partitions: 2
    producers:
      - {rate: 10}
  - name: t1
    producers:
      - {rate: 1}
    consumers:
      - {}
faults:
  - {name: f1, at: 21s, duration: 1s, action: power-loss, selector: primary, mode: all, optional: true}
expect: {all: [lost > 0]}
