# yaml-language-server: $schema=./scenario.schema.json
name: commitlog-or-partitions
title: {en: "Two topics on one broker: Kafka's partition logs and RocketMQ's CommitLog", zh: "一个 broker 上的两个 topic：Kafka 的分区日志与 RocketMQ 的 CommitLog"}
lesson:
  en: >-
    Kafka appends each partition to a log of its own. RocketMQ appends the messages of all topics to one CommitLog, and keeps for each
    queue a ConsumeQueue of 20-byte entries that point into it.
  zh: >-
    Kafka 的每个分区各有一份日志。RocketMQ 把所有 topic 的消息追加到同一份 CommitLog，再为每个队列维护一份 ConsumeQueue，其中每项 20 字节，指向 CommitLog 中的消息。
teaches: [R15]
seed: 1
duration: 4s
drain: {quiet: 3s}
network: {latency: 10ms, jitter: 0ms}
x-streams: &streams
  - {name: orders, partitions: 2, messageSize: 256B, producers: [{route: each, rate: 1}], consumers: [{group: shipping}]}
  - {name: payments, messageSize: 256B, producers: [{rate: 0.5}], consumers: [{group: billing}]}
systems:
  kafka:
    version: "4.1"
    brokers: 1
    controllers: 1
    topic: {replication.factor: 1}
    broker: {offsets.topic.replication.factor: 1, offsets.topic.num.partitions: 1}
    producer: {linger.ms: 0}
    streams: *streams
  rocketmq: {version: "5.3", slaves: 0, nameservers: 1, streams: *streams}
expect:
  all: [lost == 0, delivered == 6]
