# The setting applies only when the topic is created.
name: transaction-log-exists
duration: 80s
workload: {topics: 1, partitionsPerTopic: 1, producerRate: 10}
systems:
  kafka: {version: "3.9", coordination: kraft, broker: {transaction.state.log.min.isr: 3}, topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {transactional.id: tx}}
faults:
  - {at: 10s, duration: 55s, action: kill, selector: broker-3}
x-fix: true
x-view: report
x-golden: true
x-must:
  - {side: write, kind: down, rule: [kafka.no-transaction-coordinator, kafka.below-min-isr]}
  - {text: "-v has a note"}
x-verbose:
  - {text: "set min.insync.replicas of that topic"}
