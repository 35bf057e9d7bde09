# yaml-language-server: $schema=./scenario.schema.json
name: consumer-crash
title:
  en: "A consumer crashes: are its messages processed once, twice or never?"
  zh: "消费者宕机：消息会丢失还是重复？"
lesson:
  en: >-
    If a consumer acknowledges before processing, a crash loses the messages it had received. That applies to
    RabbitMQ's automatic acknowledgement and to committing offsets early. If it acknowledges after processing, a crash
    causes redelivery. The defaults do the latter: at-least-once delivery means duplicates, so consumers must be
    idempotent.
  zh: >-
    先确认再处理，宕机会丢失已收到但未处理的消息，RabbitMQ 的自动确认和提前提交位移都属于这种情况。先处理再确认，宕机则会导致重复投递。默认配置都是后者：“至少一次”意味着可能重复，所以消费者必须做到幂等。
teaches: [M03, M01, K29, B19, M16, B57, M34, M47]
seed: 1
duration: 60s
streams:
  - name: t0
    partitions: 1
    messageSize: 256B
    backlog: {messages: 1000}
    producers: [{count: 1, rate: 100}]
    consumers: [{process: 9ms}]
hardware: cloud-ssd
systems:
  kafka:
    version: "3.9"
    brokers: 3
    coordination: kraft
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  kafka-commit-before: {like: kafka, streams: [{name: t0, partitions: 1, messageSize: 256B, backlog: {messages: 1000}, producers: [{count: 1, rate: 100}], consumers: [{process: 9ms, ack: before}]}]}
  rocketmq:
    version: "4.9"
    mode: classic
    brokerGroups: 1
    slaves: 0
  rabbitmq:
    version: "3.12"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    producer: {confirms: true, delivery_mode: 2}
  rabbitmq-auto-ack: {like: rabbitmq, streams: [{name: t0, partitions: 1, messageSize: 256B, backlog: {messages: 1000}, producers: [{count: 1, rate: 100}], consumers: [{process: 9ms, ack: auto}]}]}
faults:
  - {name: crash, at: 20s..22s, duration: 5s, action: client-crash, selector: consumer-0}
expect:
  all: [corrupted == 0, phantom == 0, write_outage == 0s]
  kafka:
    - check: lost == 0
      because: {en: "messages after the committed offset are read again", zh: "已提交位移之后的消息会被重新消费"}
    - check: duplicates in 1..1060
      seed: 1  # a crash just after a commit repeats nothing
      because:
        en: "auto-commit waits 5 s and then for the next poll, so up to 5 s of messages and one batch of 500 are repeated"
        zh: "自动提交要等满 5 秒后的下一次 poll，所以最多重复 5 秒的消息再加一批 500 条"
    - check: duplicates <= 1060
      because: {en: "only what follows the last commit is repeated", zh: "只有上次提交之后的消息会重复"}
  kafka-commit-before:
    - check: skipped >= 1
      because: {en: "the offset was committed before the messages were processed", zh: "位移在消息处理完之前就已提交"}
  rocketmq:
    - check: lost == 0
      because: {en: "unfinished messages are read again", zh: "未处理完的消息会被重新消费"}
    - check: duplicates <= 60
      because:
        en: "every pull request carries the consumer offset, so few messages are repeated"
        zh: "每次拉取都会上报消费位点，所以重复很少"
  rabbitmq:
    - check: lost == 0
      because: {en: "unacknowledged messages are requeued", zh: "未确认的消息会重新入队"}
    - check: redelivered >= 1
      because:
        en: "requeued messages are delivered with the redelivered flag"
        zh: "重新入队的消息会带着 redelivered 标记再次投递"
  rabbitmq-auto-ack:
    - check: lost >= 1
      because: {en: "the queue had already deleted the messages in flight", zh: "队列已经删除了投递途中的消息"}
