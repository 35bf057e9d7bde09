# The cause of downtime is on the first screen.
name: reason-untold
duration: 60s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  kafka: {version: "4.2", topic: {min.insync.replicas: 2}}
faults:
  - {at: 5s, action: kill, selector: broker-2, duration: 35s}
  - {at: 20s, action: kill, selector: broker-3, duration: 20s}
x-must:
  - {side: write, rule: kafka.below-min-isr, setting: topic.min.insync.replicas=2}
  - {side: write, kind: down, entry: resumed, from: 19..21, length: 20..30}
