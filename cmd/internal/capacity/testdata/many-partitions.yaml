name: parts
duration: 60s
disk: {bandwidth: 250MB}
workload: {partitionsPerTopic: 2000, producersPerTopic: 6, consumersPerTopic: 6, producerRate: 50MB/s}
systems:
  kafka: {version: "4.1", topic: {min.insync.replicas: 2}}
