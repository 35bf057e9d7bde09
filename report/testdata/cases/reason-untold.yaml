# The cause of downtime is on the first screen.
name: reason-untold
duration: 60s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  kafka: {version: "4.2", topic: {min.insync.replicas: 2}}
faults:
  - {at: 5s, action: kill, selector: broker-2, duration: 35s}
  - {at: 20s, action: kill, selector: broker-3, duration: 20s}
x-says:
  - "writes resume after 23.4 s of downtime Cause:"
  - "min.insync.replicas=2)"
