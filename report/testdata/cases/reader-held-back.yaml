# An open transaction holds back read_committed consumers.
name: reader-held-back
duration: 50s
seed: 2
workload: {topics: 1, partitionsPerTopic: 3, messageSize: 256B, producersPerTopic: 2, producerRate: 50, consumersPerTopic: 1}
systems:
  kafka: {version: "4.2", producer: {transactional.id: tx}, consumer: {isolation.level: read_committed}}
faults:
  - {at: 10.05s, action: client-crash, selector: producer-0, duration: 20s}
x-says:
  - "reads from t0-1 (1 of 3 partitions) resume after 13.6 s of downtime, counted from 16.5 s, when the first message had to wait Cause:"
  - "open transaction"
