# yaml-language-server: $schema=./scenario.schema.json
name: rack-power-loss
title: {en: "All brokers lose power at the same time", zh: "机柜断电：所有 broker 同时掉电"}
lesson:
  en: >-
    Replication does not help when all replicas lose their page caches at the same moment: acks=all and SYNC_MASTER
    (in 5.x, with inSyncReplicas=2) guarantee replication, not that data is on disk. Only flushing before the
    acknowledgement keeps every message: flush.messages=1 in Kafka, SYNC_FLUSH in RocketMQ, and confirms for
    persistent messages in RabbitMQ up to 3.12.
  zh: >-
    所有副本同时丢失页缓存时，复制起不了作用：acks=all 和 SYNC_MASTER（5.x 还需 inSyncReplicas=2）保证的是已复制，而不是已落盘。只有在确认之前刷盘才能不丢消息，即 Kafka 的 flush.messages=1、RocketMQ 的 SYNC_FLUSH，以及 RabbitMQ（3.12 及以前）对持久化消息的发布确认。
teaches: [M05, R03, M01, R62]
seed: 5
duration: 90s
streams:
  - name: t0
    partitions: 1
    messageSize: 1KiB
    producers: [{count: 2, rate: 100}]
    consumers: [{start: drain}]        # consume only at the end: a consumed message would not count as lost
hardware: cloud-ssd
systems:
  kafka:
    version: "3.9"
    brokers: 3
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
    consumer: {auto.offset.reset: earliest}
  kafka-flush: {like: kafka, topic: {flush.messages: 1}}
  rocketmq:
    version: "4.9"
    mode: classic
    brokerGroups: 1
    slaves: 1
    broker: {brokerRole: SYNC_MASTER, flushDiskType: ASYNC_FLUSH}
  rocketmq-sync-flush: {like: rocketmq, broker: {flushDiskType: SYNC_FLUSH}}
  rabbitmq-mirrored:
    model: rabbitmq
    version: "3.12"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    policy: {ha-mode: all, ha-sync-mode: automatic}
    broker: {cluster_partition_handling: pause_minority}
    producer: {confirms: true, delivery_mode: 2}
faults:
  - name: dark
    at: 20s..25s
    duration: 5s
    action: power-loss
    crash: all
    selector: brokers
    mode: all
expect:
  all: [corrupted == 0, phantom == 0]
  kafka:
    - check: lost in 1900..2600
      because:
        en: "no replica had flushed since the start, so all messages were only in page caches"
        zh: "所有副本从未刷盘，消息都只在页缓存中"
    - check: lost.unsynced-page-cache == lost
      because: {en: "the power loss is the only cause of loss", zh: "断电是丢失的唯一原因"}
  kafka-flush:
    - check: lost == 0
      because: {en: "every in-sync replica flushed before the acknowledgement", zh: "每个同步副本在确认之前都已刷盘"}
  rocketmq:
    - check: lost >= 1
      because:
        en: "the slave acknowledges from memory, and messages that reached only its disk cannot be consumed"
        zh: "slave 写入内存就会确认，而只保存在 slave 磁盘上的消息无法被消费"
    - check: lost <= 100
      because: {en: "the commit log is flushed every 500 ms", zh: "CommitLog 每 500 毫秒刷盘一次"}
  rocketmq-sync-flush:
    - check: lost == 0
      because: {en: "SEND_OK is returned after the flush", zh: "刷盘之后才返回 SEND_OK"}
  rabbitmq-mirrored:
    - check: lost == 0
      because:
        en: "up to 3.12, a persistent message is confirmed after the fsync"
        zh: "3.12 及以前，持久化消息在刷盘之后才确认"
