name: free-kafka
title: {en: A Kafka cluster, zh: 一个 Kafka 集群}
duration: 60s
workload: {producerRate: 200, producersPerTopic: 2, consumersPerTopic: 1}
systems:
  kafka:
    version: "3.9"
    coordination: kraft
    brokers: 3
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
