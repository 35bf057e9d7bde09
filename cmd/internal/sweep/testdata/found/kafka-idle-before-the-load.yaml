# The producers close their idle connections while the consumer joins its group. They are ready nevertheless.
name: kafka-idle-before-the-load
duration: 3s
workload: {partitionsPerTopic: 3, producersPerTopic: 3, producerRate: 5}
systems:
  kafka:
    version: "2.4"
    brokers: 2
    broker: {offsets.topic.num.partitions: 3, offsets.topic.replication.factor: 2}
    topic: {replication.factor: 1, min.insync.replicas: 1}
    producer: {acks: 1, connections.max.idle.ms: 1000}
