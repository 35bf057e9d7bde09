# An open transaction holds back read_committed consumers.
name: reader-held-back
duration: 50s
seed: 2
workload: {topics: 1, partitionsPerTopic: 3, messageSize: 256B, producersPerTopic: 2, producerRate: 50, consumersPerTopic: 1}
systems:
  kafka: {version: "4.2", producer: {transactional.id: tx}, consumer: {isolation.level: read_committed}}
faults:
  - {at: 10.05s, action: client-crash, selector: producer-0, duration: 20s}
x-must:
  - {side: read, rule: kafka.transaction-timeout, setting: producer.transaction.timeout.ms}
  - {side: read, kind: down, entry: resumed, rule: kafka.transaction-timeout, to: 30..31}
