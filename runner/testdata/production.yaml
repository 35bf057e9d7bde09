# An ordinary production load through one crash, for BenchmarkProduction.
name: production
duration: 60s
workload: {partitionsPerTopic: 12, producersPerTopic: 6, consumersPerTopic: 6, messageSize: 1KiB, producerRate: 50000}
hardware: nvme
systems:
  kafka: {version: "4.2", topic: {replication.factor: 3, min.insync.replicas: 2}}
  rocketmq: {version: "5.5", mode: controller, slaves: 2}
  rabbitmq: {version: "4.3", queue: {x-queue-type: quorum}}
faults: [{at: 15s, duration: 20s, action: kill, selector: primary}]
