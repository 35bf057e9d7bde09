# No write at all is acknowledged for about 8 s, and one partition waits for 30 s.
name: everything-stops
duration: 60s
workload: {partitionsPerTopic: 3, producerRate: 50}
systems:
  kafka: {version: "4.2", topic: {min.insync.replicas: 2}}
faults:
  - {at: 10s, action: power-loss, selector: broker-2}
x-says:
  - "kafka 8.1 s"
  - "partly 30.0 s"
  - "writes to 1 of 3 partitions stopped for 30.0 s; 290 sends were late, none failed"
