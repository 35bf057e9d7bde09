# The rhythm of transactions is no incident.
name: rhythm-as-outage
duration: 25s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  kafka: {version: "4.2", producer: {transactional.id: tx, transaction-duration-ms: 1500}}
x-must:
  - {metric: writes_stopped, value: 0}
  - {metric: reads_stopped, value: 0}
x-must-not:
  - {side: write}
  - {side: read}
