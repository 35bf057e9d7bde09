name: placement
duration: 60s
zones: [a, b, c]
network: {bandwidth: 1Gbit}
workload: {partitionsPerTopic: 36, producersPerTopic: 12, consumersPerTopic: 12, producerRate: 50MB/s, messageSize: 4KiB}
systems:
  kafka: {version: "4.1", topic: {min.insync.replicas: 2}, producer: {batch.size: 65536}}
