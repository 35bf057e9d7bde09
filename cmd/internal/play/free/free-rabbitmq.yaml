name: free-rabbitmq
title: {en: A RabbitMQ cluster, zh: 一个 RabbitMQ 集群}
duration: 60s
workload: {producerRate: 200, producersPerTopic: 2, consumersPerTopic: 1}
systems:
  rabbitmq:
    version: "3.12"
    nodes: 3
    queue: {x-queue-type: quorum}
    producer: {confirms: true, delivery_mode: 2}
