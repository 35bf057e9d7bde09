# Full disks take a partition of __transaction_state offline. Its open transactions cannot be aborted, and hide later commits in t1-0.
name: kafka-transaction-log-is-offline
seed: 990113
duration: 41s
hardware: cross-zone
drain: {quiet: 320s, limit: 6m}
disk: {capacity: 6MB}
systems:
  kafka:
    version: "4.3"
    brokers: 2
    coordination: kraft
    controllers: 3
    disks: 2
    broker: {offsets.topic.num.partitions: 1, offsets.topic.replication.factor: 2, transaction.state.log.num.partitions: 2, transaction.state.log.replication.factor: 2, transaction.state.log.min.isr: 2, log.dir.failure.timeout.ms: 60000}
    topic: {replication.factor: 2, min.insync.replicas: 1, segment.bytes: 1048576}
    producer: {acks: all, transactional.id: tx, transaction-duration-ms: 3000, transaction.timeout.ms: 60000}
    consumer: {isolation.level: read_committed}
streams:
  - name: t0
    partitions: 1
    messageSize: 64KiB
    producers:
      - {rate: 8}
      - {rate: [{from: 0s, rate: 8}, {from: 12100ms, rate: 5000}, {from: 12200ms, rate: 8}], route: each}
    consumers:
      - {group: t0-b, count: 2, ack: before, process: 150ms}
  - name: t1
    partitions: 1
    messageSize: 100B
    producers:
      - {rate: 8, at: broker-1, stay: true}
      - {rate: 2, arrivals: poisson}
  - name: t2
    partitions: 1
    messageSize: 100B
    producers:
      - {rate: 2, send: sync}
expect: {all: [stranded > 100, violations == 0]}
