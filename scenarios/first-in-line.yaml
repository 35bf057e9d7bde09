# yaml-language-server: $schema=./scenario.schema.json
name: first-in-line
title:
  en: "Kafka elects the first in-sync replica, not the one with the longest log"
  zh: "Kafka 选的是排在最前的同步副本，而不是日志最长的副本"
lesson:
  en: >-
    The controller elects the first live ISR member in the order of the replica assignment; it does not compare log
    lengths. With acks=1 this decides how much is lost. If the first candidate is behind a slow link, every message
    that it has not fetched is lost, even though the other follower has it.
  zh: >-
    controller 按副本分配顺序，选择 ISR 中第一个存活的副本作为 leader，不比较日志长度。acks=1 时，这决定了会丢多少消息：如果排在最前的 follower 链路较慢，它尚未拉取的消息会全部丢失，即使另一个 follower 已经有这些消息。
teaches: [K02, K05, K09, K35]
seed: 1
duration: 25s
workload: {producersPerTopic: 4, producerRate: 400, messageSize: 256B}
hardware: cloud-ssd
systems:
  kafka-near-first:
    model: kafka
    version: "3.9"
    brokers: 3
    coordination: kraft
    assignment: [[1, 2, 3]]
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: 1}
  kafka-far-first: {like: kafka-near-first, assignment: [[1, 3, 2]]}
faults:
  - {name: slow, at: 2s, duration: 16s, action: bandwidth, between: [broker-1, broker-3], rate: 50kB}
  - {name: crash, at: 6s..8s, duration: 15s, action: kill, selector: broker-1}
expect:
  all: [corrupted == 0, phantom == 0, violations == 0, lost.unreplicated-tail == lost]
  kafka-near-first:
    - check: lost <= 30
      because: {en: "the elected follower lags by only one round trip", zh: "当选的 follower 只落后一个网络往返"}
  kafka-far-first:
    - check: lost >= 300
      seed: 1  # a large fetch response that is already in the socket still arrives after the crash
      because:
        en: "the slow link cannot carry the write rate, so the elected follower lags by seconds"
        zh: "慢链路的带宽低于写入速率，当选的 follower 落后了好几秒"
