# The transaction log blocks every commit from the start, so stale metadata decides nothing.
name: outlasted-stale-metadata
duration: 120s
systems:
  kafka: {version: "3.9", coordination: kraft, broker: {transaction.state.log.replication.factor: 2, transaction.state.log.min.isr: 2, transaction.state.log.num.partitions: 1}, topic: {min.insync.replicas: 2}, producer: {transactional.id: pay}, consumer: {isolation.level: read_committed}}
workload: {partitionsPerTopic: 2, producerRate: 40}
faults:
  - {at: 15s, duration: 25s, action: stop, selector: broker-1}
  - {at: 65s, duration: 25s, action: stop, selector: broker-2}
x-must:
  - {side: write, rule: kafka.no-transaction-coordinator, setting: broker.transaction.state.log.min.isr}
x-must-not:
  - {rule: kafka.stale-metadata}
