# Two of three are gone until the load ends: who waits for what depends on acks.
name: too-few-in-sync
duration: 45s
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 1, producerRate: 50, consumersPerTopic: 1}
systems:
  kafka: {version: "4.1", topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {acks: all}}
  kafka-acks1: {like: kafka, producer: {acks: 1, enable.idempotence: false}}
faults: [{at: 5s, action: kill, selector: primary, duration: 60s}, {at: 18s, action: kill, selector: primary, duration: 60s}]
x-view: result
x-must:
  - {system: kafka-acks1, side: read, rule: [kafka.high-watermark, kafka.below-min-isr], host: [broker-1, broker-2], setting: topic.min.insync.replicas}
  - {system: kafka, side: write, rule: kafka.below-min-isr, host: [broker-1, broker-2], setting: topic.min.insync.replicas=2, for: 15..30}
