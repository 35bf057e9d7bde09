# yaml-language-server: $schema=./scenario.schema.json
name: isr-shrink
title:
  en: "A follower is partitioned: when does it leave the ISR, and when does it rejoin?"
  zh: "follower 被隔离：何时被移出 ISR，何时重新加入？"
lesson:
  en: >-
    A follower that has not caught up with the leader for replica.lag.time.max.ms is removed from the ISR; until then,
    writes with acks=all wait for it. The leader checks at half that interval, so a limit of 30 s stalls producers for
    30 to 45 s, and a limit of 10 s for 10 to 15 s. If the partition heals sooner, writes stall only for its duration
    and the ISR does not change. The older setting replica.lag.max.messages was removed in 0.9.
  zh: >-
    follower 超过 replica.lag.time.max.ms 仍未追上 leader，就会被移出 ISR；在此之前，acks=all 的写入会一直等它。leader 每隔该时长的一半检查一次，所以配置为 30 秒时写入会阻塞 30 到 45 秒，配置为 10 秒时阻塞 10 到 15 秒。如果网络提前恢复，写入只在断开期间阻塞，ISR 不变。旧参数 replica.lag.max.messages 已在 0.9 中移除。
teaches: [K01, K14, K58]
seed: 1
duration: 75s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
hardware: cloud-ssd
systems:
  kafka-lag-30s:
    model: kafka
    version: "3.9"
    brokers: 3
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  kafka-lag-10s: {like: kafka-lag-30s, broker: {replica.lag.time.max.ms: 10000}}
  kafka-short-cut: {like: kafka-lag-30s}
faults:
  - {name: cut, at: 10s..12s, duration: 50s, action: partition, between: [broker-1, broker-2], systems: [kafka-lag-30s, kafka-lag-10s]}
  - {name: blink, at: 10s..12s, duration: 8s, action: partition, between: [broker-1, broker-2], systems: [kafka-short-cut]}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0, elections == 0]
  kafka-lag-30s:
    - check: write_outage in 29s..47s
      because: {en: "the follower is removed after 30 to 45 s", zh: "follower 在 30 到 45 秒后被移出 ISR"}
    - check: isr_shrinks == 1
      because:
        en: "the ISR shrinks once, and the follower rejoins when it has caught up"
        zh: "ISR 只收缩一次，follower 追上后会自动重新加入"
  kafka-lag-10s:
    - check: write_outage in 9s..17s
      because: {en: "the follower is removed after 10 to 15 s", zh: "follower 在 10 到 15 秒后被移出 ISR"}
    - check: isr_min == 2
      because: {en: "the other follower stays in the ISR", zh: "另一个 follower 仍在 ISR 中"}
  kafka-short-cut:
    - check: isr_min == 3
      because: {en: "the 8 s partition is shorter than the 30 s limit", zh: "分区只持续 8 秒，没有达到 30 秒的上限"}
    - check: write_outage in 7500ms..17s
      because:
        en: "acks=all waits for the partition to heal and for the next TCP retransmission"
        zh: "acks=all 要等分区恢复以及 TCP 的下一次重传"
