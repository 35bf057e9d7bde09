# A broker that exits on its own is in the timeline.
name: death-untold
duration: 40s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  kafka: {version: "4.2", topic: {min.insync.replicas: 2}}
faults:
  - {at: 10s, action: disk-full, selector: replica, duration: 20s, free: 0B}
x-must:
  - {event: failure, host: broker-2, at: 10..11, text: "exits on its own"}
