# yaml-language-server: $schema=./scenario.schema.json
name: high-watermark
title: {en: "The high watermark: writes succeed while consumers stall", zh: "高水位：写入正常，消费却停住了"}
lesson:
  en: >-
    Consumers can read only up to the high watermark, the offset that all in-sync replicas have reached, and not up to
    the end of the log. When a follower is partitioned from the leader, producers with acks=1 are unaffected, but
    consumers receive nothing until the follower is removed from the ISR. This is why a message that has been consumed
    cannot be lost in a failover to an in-sync replica.
  zh: >-
    消费者只能读到高水位，也就是所有同步副本都已复制到的位置，而不是日志末尾。follower 与 leader 断开后，acks=1 的生产者不受影响，但在该 follower 被移出 ISR 之前，消费者收不到任何新消息。正因如此，消费者读到过的消息不会因为 ISR 内的 leader 切换而丢失。
teaches: [K08, K14]
seed: 1
duration: 50s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
hardware: cloud-ssd
systems:
  kafka-acks1:
    model: kafka
    version: "3.9"
    brokers: 3
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    broker: {replica.lag.time.max.ms: 10000}
    producer: {acks: 1}
  kafka-acks-all: {like: kafka-acks1, producer: {acks: all}}
faults:
  - {name: cut, at: 10s..12s, duration: 30s, action: partition, between: [broker-1, broker-2]}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0, elections == 0]
  kafka-acks1:
    - check: write_outage == 0s
      because: {en: "the leader acknowledges without waiting for followers", zh: "leader 不等待 follower 就确认"}
    - check: read_outage in 9s..16s
      because:
        en: "the high watermark stalls for 10 to 15 s, until the follower leaves the ISR"
        zh: "高水位停滞 10 到 15 秒，直到 follower 被移出 ISR"
  kafka-acks-all:
    - check: write_outage in 9s..17s
      because:
        en: "producers with acks=all also wait for the high watermark"
        zh: "acks=all 的生产者同样要等待高水位推进"
    - check: late_deliveries == 0
      because: {en: "no acknowledged message is waiting to be consumed", zh: "没有已确认但尚未消费的消息"}
