name: clicks
duration: 60s
hardware: cloud-ssd
workload: {partitionsPerTopic: 12, producersPerTopic: 1, consumersPerTopic: 1, messageSize: 100B, producerRate: 200000}
systems:
  kafka: {version: "4.1", topic: {min.insync.replicas: 2}, producer: {linger.ms: 10, batch.size: 131072}}
