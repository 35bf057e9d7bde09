# A fault is told with its direction.
name: fault-without-measure
duration: 40s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  kafka: {version: "4.2", topic: {min.insync.replicas: 2}}
faults:
  - {at: 10s, action: partition, selector: primary, duration: 15s, direction: from}
x-must:
  - {event: fault, text: "packets from broker-1 (leader of t0-0) to all other servers are dropped"}
x-must-not:
  - {event: fault, text: "cut off"}
