name: follower-exits-on-full-disk
duration: 40s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  kafka: {version: "4.2", topic: {min.insync.replicas: 2}}
faults:
  - {at: 10s, action: disk-full, selector: replica, duration: 20s, free: 0B}
x-view: result
x-must:
  - {side: write, blocker: failed-replica, rule: kafka.failed-follower, host: broker-2}
