name: one-partition-down
duration: 60s
workload: {topics: 1, partitionsPerTopic: 3, messageSize: 256B, producersPerTopic: 2, producerRate: 60, consumersPerTopic: 1}
systems:
  kafka: {version: "4.2", topic: {replication.factor: 1}}
faults:
  - {at: 10s, action: power-loss, selector: broker-2, duration: 20s}
x-view: result
x-must:
  - {side: write, rule: [kafka.only-replica, common.no-power], host: broker-2, setting: topic.replication.factor}
  - {side: write, rule: kafka.only-replica, setting: topic.replication.factor=1}
