name: free-all
title: {en: "Kafka, RocketMQ and RabbitMQ side by side", zh: Kafka、RocketMQ、RabbitMQ 并排}
duration: 60s
workload: {producerRate: 200, producersPerTopic: 2, consumersPerTopic: 1}
systems:
  kafka:
    version: "3.9"
    coordination: kraft
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  rocketmq:
    version: "4.9"
    broker: {brokerRole: SYNC_MASTER}
  rabbitmq:
    version: "3.12"
    policy: {ha-mode: all, ha-sync-mode: automatic}
    producer: {confirms: true, delivery_mode: 2}
