# A partition that takes no write is downtime, although the others work.
name: one-partition-down
duration: 60s
workload: {topics: 1, partitionsPerTopic: 3, messageSize: 256B, producersPerTopic: 2, producerRate: 60, consumersPerTopic: 1}
systems:
  kafka: {version: "4.2", topic: {replication.factor: 1}}
faults:
  - {at: 10s, action: power-loss, selector: broker-2, duration: 20s}
x-must:
  - {side: write, kind: down, entry: resumed, partition: t0-1, partitions: 1, rule: kafka.only-replica, length: 20..}
x-must-not:
  - {rule: kafka.unclean-election-pending}
  - {rule: kafka.none-in-isr}
