# A KRaft candidate fails to write its state, and then loses the election.
name: candidate-cannot-store-its-vote
seed: 300217
duration: 17s
hardware: cross-zone
drain: {quiet: 320s, limit: 6m}
disk: {capacity: 6MB}
systems:
  kafka:
    version: "3.6"
    brokers: 5
    coordination: kraft
    controllers: combined
    broker: {offsets.topic.num.partitions: 1, offsets.topic.replication.factor: 3, transaction.state.log.num.partitions: 2, transaction.state.log.replication.factor: 3, transaction.state.log.min.isr: 2, replica.fetch.max.bytes: 2097152}
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all, delivery.timeout.ms: 15000, request.timeout.ms: 2000}
    consumer: {partition.assignment.strategy: roundrobin}
streams:
  - name: t0
    partitions: 1
    messageSize: 64KiB
    topic: {segment.bytes: 1048576}
    producers:
      - {rate: 8, send: sync, at: broker-4, stay: true}
    consumers:
      - {group: t0-a, start: 10400ms, process: 150ms}
  - name: t1
    partitions: 2
    messageSize: 100B
    home: broker-2
    producers:
      - {rate: 5, arrivals: poisson}
    consumers:
      - {group: g}
faults:
  - {name: f1, at: 2209ms, duration: 132ms, action: partition, selector: broker-3, direction: from, style: reset, clients: majority, optional: true}
x-view: result
x-must:
  - {side: write, kind: down, rule: kafka.topic-fills-disk}
