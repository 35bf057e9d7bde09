# yaml-language-server: $schema=./scenario.schema.json
name: leader-cut-from-metadata
title:
  en: "The leader is partitioned only from ZooKeeper or the KRaft controllers"
  zh: "leader 仅与 ZooKeeper 或 KRaft controller 断开"
lesson:
  en: >-
    The controller considers the leader dead and elects a new one, but the old leader is not told, and its clients
    stay connected to it. With acks=1 it keeps acknowledging messages for the whole partition, and they are truncated
    afterwards. With acks=all it cannot acknowledge anything, because the followers now fetch from the new leader: the
    split brain costs availability, but no data.
  zh: >-
    controller 判定 leader 下线并选出新 leader，但旧 leader 并不知情，已连接的客户端也继续向它发送。acks=1 时，它在整个分区期间都在确认消息，而这些消息随后会被截断。acks=all 时，follower 已改从新 leader 拉取，旧 leader 无法确认任何消息：脑裂只影响可用性，不会丢数据。
teaches: [K13, K12]
seed: 1
duration: 90s
streams:
  - name: t0
    messageSize: 256B
    producers: [{count: 2, rate: 50}]
    consumers: [{start: drain}]
hardware: cloud-ssd
systems:
  kafka-acks1:
    model: kafka
    version: "3.9"
    brokers: 3
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: 1}
  kafka-acks-all: {like: kafka-acks1, producer: {acks: all}}
  kafka-kraft-acks1: {like: kafka-acks1, coordination: kraft}
  kafka-kraft-acks-all: {like: kafka-kraft-acks1, producer: {acks: all}}
faults:
  - {name: zookeeper, at: 10s..12s, duration: 50s, action: partition, between: [broker-1, zookeeper], systems: [kafka-acks1, kafka-acks-all]}
  - {name: controllers, at: 10s..12s, duration: 50s, action: partition, between: [broker-1, controller-1+controller-2+controller-3], systems: [kafka-kraft-acks1, kafka-kraft-acks-all]}
expect:
  all: [corrupted == 0, phantom == 0, violations == 0]
  kafka-acks1:
    - check: lost in 700..2300
      because:
        en: "50 messages/s are lost from the election (after 12 to 20 s) until up to 8 s after the partition heals; a producer whose periodic metadata refresh finds the new leader stops losing its half"
        zh: "从选举（12 到 20 秒后）到分区恢复后最多 8 秒，每秒丢失 50 条；如果某个生产者在定期刷新元数据时发现了新 leader，它那一半就不再丢失"
    - check: write_outage < 1s
      during: zookeeper
      because:
        en: "clients stay with the old leader because it still responds"
        zh: "旧 leader 仍在响应，所以客户端不会切换"
  kafka-acks-all:
    - check: lost == 0
      because: {en: "the old leader's high watermark cannot advance", zh: "旧 leader 的高水位无法推进"}
    - check: write_outage in 29s..34s
      because:
        en: "clients refresh their metadata only after request.timeout.ms (30 s)"
        zh: "客户端要等 request.timeout.ms（30 秒）超时后才刷新元数据"
  kafka-kraft-acks1:
    - check: lost in 1000..3200
      because:
        en: "the broker is fenced after 7 to 9 s, but learns of it only up to 10 s after the partition heals; a metadata refresh can move a producer sooner"
        zh: "broker 在 7 到 9 秒后被隔离，但最晚要到分区恢复 10 秒后才得知；元数据刷新可能让生产者提前切换"
  kafka-kraft-acks-all:
    - check: lost == 0
      because:
        en: "with KRaft, too, the old leader's high watermark cannot advance"
        zh: "KRaft 模式下，旧 leader 的高水位同样无法推进"
