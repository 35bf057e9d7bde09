# yaml-language-server: $schema=./scenario.schema.json
name: backlog
title: {en: "Consumer backlog: what clears it and what does not", zh: "消息积压：哪些办法有效，哪些无效"}
lesson:
  en: >-
    A backlog shrinks at the total consume rate minus the produce rate. One consumer that needs 10 ms per message
    handles 100 messages/s; with 80 new messages/s, a backlog of 8,000 takes minutes to clear. Four consumers clear it
    in half a minute, provided there are enough partitions: with a single partition, three of them are idle. RabbitMQ
    has no such limit, because consumers share one queue.
  zh: >-
    积压的消化速度等于总消费速度减去生产速度。单个消费者每条耗时 10 毫秒，即每秒 100 条；若每秒新增 80 条，8,000 条积压需要几分钟才能消化。四个消费者半分钟即可消化完，前提是分区足够多：只有一个分区时，其余三个消费者都是空闲的。RabbitMQ 的多个消费者可以共同消费一个队列，没有这个限制。
teaches: [M09, K50, K56, M58]
seed: 1
duration: 40s
drain: {quiet: 20s}
streams:
  - name: t0
    partitions: 8
    messageSize: 256B
    backlog: {messages: 8000}
    producers: [{rate: 80, route: each}]
    consumers: [{count: 1, group: g, process: 10ms}]
hardware: cloud-ssd
systems:
  kafka-1-consumer:
    model: kafka
    version: "3.9"
    coordination: kraft
    brokers: 3
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  kafka-4-consumers:
    like: kafka-1-consumer
    streams: [{name: t0, partitions: 8, messageSize: 256B, backlog: {messages: 8000}, producers: [{rate: 80, route: each}], consumers: [{count: 4, group: g, process: 10ms}]}]
  kafka-4-consumers-1-partition:
    like: kafka-1-consumer
    streams: [{name: t0, partitions: 1, messageSize: 256B, backlog: {messages: 8000}, producers: [{rate: 80}], consumers: [{count: 4, group: g, process: 10ms}]}]
  rocketmq-4-consumers:
    model: rocketmq
    version: "4.9"
    slaves: 0
    streams: [{name: t0, partitions: 8, messageSize: 256B, backlog: {messages: 8000}, producers: [{rate: 80}], consumers: [{count: 4, group: g, process: 10ms}]}]
  rabbitmq-4-consumers:
    model: rabbitmq
    version: "3.12"
    nodes: 3
    queue: {durable: true}
    producer: {confirms: true, delivery_mode: 2}
    consumer: {prefetch: 20}
    streams: [{name: t0, partitions: 1, messageSize: 256B, backlog: {messages: 8000}, producers: [{rate: 80}], consumers: [{count: 4, process: 10ms}]}]
expect:
  all: [corrupted == 0, phantom == 0, lost == 0, write_outage == 0s]
  kafka-1-consumer:
    - check: delivered_rate in 95..105
      because: {en: "one thread processes a message in 10 ms", zh: "单线程消费，每条耗时 10 毫秒"}
  kafka-4-consumers:
    - check: delivered_rate >= 2.5 * kafka-1-consumer.delivered_rate
      because:
        en: "every consumer has partitions to read until the backlog is cleared"
        zh: "每个消费者都分到了分区，可以并行消化积压"
  kafka-4-consumers-1-partition:
    - check: delivered_rate <= 1.02 * kafka-1-consumer.delivered_rate
      because: {en: "a partition is assigned to only one consumer of a group", zh: "一个分区只能分配给组内的一个消费者"}
  rocketmq-4-consumers:
    - check: delivered_rate >= 250
      because: {en: "every consumer is assigned queues", zh: "每个消费者都分到了队列"}
  rabbitmq-4-consumers:
    - check: delivered_rate >= 250
      because: {en: "four consumers share one queue", zh: "四个消费者共同消费一个队列"}
