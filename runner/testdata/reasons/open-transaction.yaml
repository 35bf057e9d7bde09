name: open-transaction
duration: 50s
workload: {topics: 1, partitionsPerTopic: 3, messageSize: 256B, producersPerTopic: 2, producerRate: 50, consumersPerTopic: 1}
systems:
  kafka: {version: "4.2", producer: {transactional.id: tx}, consumer: {isolation.level: read_committed}}
faults:
  - {at: 10.05s, action: client-crash, selector: producer-0, duration: 20s}
x-reasons:
  - "read: open-transaction: the open transaction with transactional.id=tx-0"
  - "producer.transaction.timeout.ms=60000"
  - "failed: client-down: producer-0"
