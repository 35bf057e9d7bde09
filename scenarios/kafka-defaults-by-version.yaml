# yaml-language-server: $schema=./scenario.schema.json
name: kafka-defaults-by-version
title:
  en: "The same crash with the default settings of Kafka 2.8 and 3.9"
  zh: "同样的宕机，Kafka 2.8 与 3.9 的默认配置有何不同"
lesson:
  en: >-
    Many study notes still say that acks defaults to 1. That was true up to 2.8; since 3.0 the producer defaults are
    acks=all and enable.idempotence=true. This scenario leaves the producer settings unchanged: the old defaults lose
    the crashed leader's unreplicated messages, and the new defaults neither lose nor duplicate any.
  zh: >-
    很多资料仍然说 acks 默认为 1，这只适用于 2.8 及以前的版本；从 3.0 起，生产者默认 acks=all 且 enable.idempotence=true。本场景没有修改任何生产者配置：旧默认值会丢失宕机 leader 上未复制的消息，新默认值则既不丢失也不重复。
teaches: [K02, K10, M01, K100, K107]
seed: 1
duration: 30s
workload: {partitionsPerTopic: 2, producersPerTopic: 4, producerRate: 400, messageSize: 256B}
hardware: cloud-ssd
systems:
  kafka-2.8:
    model: kafka
    version: "2.8"
    brokers: 3
    coordination: zookeeper
    assignment: [[1, 2, 3], [1, 3, 2]]   # both partitions have the same leader, but fail over to different followers
    topic: {replication.factor: 3, min.insync.replicas: 2}
  kafka-3.9: {like: kafka-2.8, version: "3.9"}
faults:
  - {name: slow, at: 2s, duration: 20s, action: delay, between: [broker-1, broker-2+broker-3], latency: 100ms}
  # A crash just after a fetch would lose nothing. From 2 s the followers fetch once per round trip, and 7 s lies between two fetches.
  - {name: crash, at: 7s, duration: 20s, action: kill, selector: primary}
expect:
  all: [corrupted == 0, phantom == 0, violations == 0]
  kafka-2.8:
    - check: lost >= 1
      because:
        en: "acks defaults to 1, so messages that no follower had fetched are lost"
        zh: "acks 默认为 1，follower 尚未拉取的消息会丢失"
  kafka-3.9:
    - check: lost == 0
      because: {en: "acks defaults to all", zh: "acks 默认为 all"}
    - check: duplicates == 0
      because: {en: "idempotence is enabled by default", zh: "默认开启了幂等"}
