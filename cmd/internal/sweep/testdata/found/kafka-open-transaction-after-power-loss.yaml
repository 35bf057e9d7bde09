# A power loss takes a commit marker, and the coordinator has too few replicas to end the transaction.
name: kafka-open-transaction-after-power-loss
seed: 2805
duration: 29s
drain: {quiet: 320s}
systems:
  kafka:
    version: "3.6"
    brokers: 2
    coordination: kraft
    controllers: 1
    disks: 1
    topic: {replication.factor: 2}
    producer: {transactional.id: tx}
    consumer: {isolation.level: read_committed}
streams:
  - name: t0
    producers:
      - {rate: 8}
    consumers:
      - {}
faults:
  - {name: f1, at: 27s, duration: 1s, action: power-loss, selector: brokers, mode: fixed, value: 2, optional: true}
