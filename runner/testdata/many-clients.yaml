# Thousands of clients through one crash, for BenchmarkManyClients.
name: many-clients
duration: 40s
workload: {topics: 2000, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 200, consumersPerTopic: 1}
systems:
  kafka: {version: "4.1", brokers: 3, topic: {replication.factor: 3, min.insync.replicas: 2}}
faults: [{at: 5s, duration: 4s, action: kill, selector: primary}]
