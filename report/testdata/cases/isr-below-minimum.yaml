name: isr-below-minimum
duration: 60s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  kafka: {version: "4.2", topic: {min.insync.replicas: 2}}
faults:
  - {at: 5s, action: kill, selector: broker-2, duration: 35s}
  - {at: 20s, action: kill, selector: broker-3, duration: 20s}
x-view: result
x-must:
  - {side: write, rule: kafka.below-min-isr, host: [broker-2, broker-3], setting: topic.min.insync.replicas}
  - {side: write, rule: kafka.below-min-isr, setting: topic.min.insync.replicas=2}
