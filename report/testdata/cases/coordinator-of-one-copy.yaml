# A broker dies, every topic is on three, and yet nobody reads: the group's offsets are on that broker alone.
name: coordinator-of-one-copy
duration: 40s
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 1, producerRate: 50, consumersPerTopic: 1}
systems:
  kafka: {version: "2.4", broker: {offsets.topic.replication.factor: 1}}
  kafka-kraft: {model: kafka, version: "4.1", broker: {offsets.topic.replication.factor: 1}}
faults: [{at: 8s, action: kill, selector: group-coordinator(g), duration: 20s}]
x-cures: [kafka.broker.offsets.topic.replication.factor=3]
x-view: result
x-race:
  - {system: kafka, event: fault, host: broker-1}
x-must:
  - {system: kafka-kraft, side: read, rule: kafka.only-replica, setting: broker.offsets.topic.replication.factor=1}
  - {system: kafka, side: read, rule: [kafka.no-group-coordinator, kafka.only-replica, common.server-down], host: broker-1, setting: broker.offsets.topic.replication.factor=1}
x-must-not:
  - {rule: kafka.below-min-isr}
  - {rule: kafka.too-few-replicas}
  - {setting: broker.min.insync.replicas}
  - {setting: producer.acks}
