name: open-transaction
duration: 50s
workload: {topics: 1, partitionsPerTopic: 3, messageSize: 256B, producersPerTopic: 2, producerRate: 50, consumersPerTopic: 1}
systems:
  kafka: {version: "4.2", producer: {transactional.id: tx}, consumer: {isolation.level: read_committed}}
faults:
  - {at: 10.05s, action: client-crash, selector: producer-0, duration: 20s}
x-view: result
x-must:
  - {side: read, rule: kafka.transaction-timeout, setting: producer.transaction.timeout.ms, names: tx-0}
  - {side: read, rule: kafka.transaction-timeout, setting: producer.transaction.timeout.ms=60000}
  - {harm: failed, rule: harm.producer-down, host: producer-0}
