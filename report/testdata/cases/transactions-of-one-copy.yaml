# The partition of __transaction_state that knows the producer is on one broker alone: without it no transaction begins or ends.
name: transactions-of-one-copy
duration: 40s
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 1, producerRate: 50, consumersPerTopic: 1}
systems:
  kafka:
    version: "3.9"
    coordination: kraft
    broker: {transaction.state.log.replication.factor: 1, transaction.state.log.min.isr: 1}
    producer: {transactional.id: orders}
faults: [{at: 8s, action: kill, selector: broker-2, duration: 15s}]
x-cures: [kafka.broker.transaction.state.log.replication.factor=3]
x-view: result
x-must:
  - {side: write, rule: [kafka.no-transaction-coordinator, kafka.only-replica, common.server-down], host: broker-2, setting: broker.transaction.state.log.replication.factor}
