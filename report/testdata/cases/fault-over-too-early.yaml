# The disk is fast again only when both faults have ended.
name: fault-over-too-early
duration: 30s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  kafka: {version: "4.2", topic: {min.insync.replicas: 2}}
faults:
  - {at: 5s, action: disk-slow, selector: broker-1, duration: 20s, factor: 5}
  - {at: 10s, action: disk-slow, selector: broker-1, duration: 2s, factor: 5}
x-must:
  - {event: undone, host: broker-1, at: 25, text: "returns to normal speed"}
x-must-not:
  - {event: undone, at: ..24, text: "returns to normal speed"}
