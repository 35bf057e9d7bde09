name: leader-dies
title: {en: "The leader dies for a while", zh: "leader 宕机一段时间"}
seed: 7
duration: 40s
workload: {messageSize: 512B, producersPerTopic: 2, producerRate: 20, consumersPerTopic: 1}
systems:
  kafka:
    version: "3.9"
    coordination: kraft
    brokers: 3
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  kafka-acks1: {like: kafka, producer: {acks: 1}}
  rocketmq:
    version: "4.9"
    slaves: 1
    broker: {brokerRole: SYNC_MASTER}
  rabbitmq:
    version: "3.10"
    nodes: 3
    queue: {x-queue-type: quorum, durable: true}
    producer: {confirms: true, delivery_mode: 2}
  rabbitmq-classic: {like: rabbitmq, queue: {x-queue-type: classic}}
faults:
  - {name: crash, at: 10s, duration: 25s, action: kill, selector: primary}
expect:
  all: [corrupted == 0, phantom == 0]
  kafka: [lost == 0]
  rocketmq: [lost == 0]
  rabbitmq: [write_outage < 5s]
  rabbitmq-classic: [lost.acked-while-home-down == lost, lost >= 100]
