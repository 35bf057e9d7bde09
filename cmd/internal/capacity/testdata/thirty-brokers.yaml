name: big
duration: 60s
zones: [a, b, c]
cpu: {cores: 16}
disk: {bandwidth: 250MB}
network: {bandwidth: 10Gbit}
workload: {partitionsPerTopic: 360, producersPerTopic: 60, consumersPerTopic: 60, producerRate: 1000MB/s}
systems:
  kafka: {version: "4.1", brokers: 30, topic: {min.insync.replicas: 2}, producer: {batch.size: 262144, linger.ms: 10}}
