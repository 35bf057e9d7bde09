name: two-consumers
duration: 10s
workload: {producerRate: 20, partitionsPerTopic: 2, consumersPerTopic: 2}
systems:
  kafka: {version: "4.1", brokers: 1, controllers: 1, topic: {replication.factor: 1}, broker: {offsets.topic.replication.factor: 1}}
