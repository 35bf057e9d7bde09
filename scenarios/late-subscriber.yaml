# yaml-language-server: $schema=./scenario.schema.json
name: late-subscriber
title:
  en: "A new subscriber arrives: which earlier messages does it get?"
  zh: "新的订阅者加入：能收到哪些历史消息？"
lesson:
  en: >-
    A log keeps messages after they are consumed, so a new Kafka group or a new consumer of a RabbitMQ stream can read
    them again. Where it starts is a setting: the oldest message or the next new one. A RabbitMQ queue deletes what is
    acknowledged, so there is nothing to read again.
  zh: >-
    日志在消息被消费后仍然保留它们，所以新的 Kafka 消费者组或 RabbitMQ stream 的新消费者可以重新读取。从最早的消息还是从下一条新消息开始，由配置决定。RabbitMQ 队列会删除已确认的消息，无法重新读取。
teaches: [K51, K108, K93, M30, M72, B53]
duration: 10s
drain: {quiet: 8s}
streams:
  - name: events
    messageSize: 256B
    producers: [{rate: 20}]
    consumers: [{group: new, start: 5s}]
systems:
  kafka-latest:
    model: kafka
    version: "4.1"
    brokers: 1
    controllers: 1
    broker: {offsets.topic.num.partitions: 1, offsets.topic.replication.factor: 1, group.initial.rebalance.delay.ms: 0}
    topic: {replication.factor: 1}
  kafka-earliest: {like: kafka-latest, consumer: {auto.offset.reset: earliest}}
  rabbitmq-next: {model: rabbitmq, version: "4.2", nodes: 1, queue: {x-queue-type: stream}, consumer: {prefetch: 50, x-stream-offset: next}}
  rabbitmq-first: {like: rabbitmq-next, consumer: {x-stream-offset: first}}
expect:
  kafka-latest:
    - check: delivered < 110
      because: {en: "the group starts at the end of the log", zh: "消费者组从日志末尾开始消费"}
  kafka-earliest:
    - check: delivered == 200
      because: {en: "the group starts at the oldest message", zh: "消费者组从最早的消息开始消费"}
  rabbitmq-next:
    - check: delivered < 110
      because: {en: "the consumer gets only new messages", zh: "消费者只收到新消息"}
  rabbitmq-first:
    - check: delivered == 200
      because: {en: "the consumer reads the stream from its beginning", zh: "消费者从头读取 stream"}
allowProblems: {kafka-latest: [skipped], rabbitmq-next: [skipped]}
