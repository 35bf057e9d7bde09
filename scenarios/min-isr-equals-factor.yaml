# yaml-language-server: $schema=./scenario.schema.json
name: min-isr-equals-factor
title:
  en: "min.insync.replicas equals the replication factor: one crash blocks writes"
  zh: "min.insync.replicas 等于副本数：宕机一台就无法写入"
lesson:
  en: >-
    The number of broker failures that a partition tolerates for writes is the replication factor minus
    min.insync.replicas. With 3 and 3, a single restart makes the partition unwritable for its whole duration,
    although no data is at risk. With 3 and 2, writes stall only until the crashed follower is removed from the ISR.
  zh: >-
    写入可容忍的宕机数 = 副本数 − min.insync.replicas。两者都是 3 时，任何一台 broker 重启期间分区都不可写，尽管数据没有风险。min.insync.replicas 为 2 时，写入只会阻塞到宕机的 follower 被移出 ISR 为止。
teaches: [K06]
seed: 1
duration: 65s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
hardware: cloud-ssd
systems:
  kafka-3-of-3:
    model: kafka
    version: "3.9"
    brokers: 3
    coordination: kraft
    topic: {replication.factor: 3, min.insync.replicas: 3}
    producer: {acks: all}
  kafka-2-of-3: {like: kafka-3-of-3, topic: {min.insync.replicas: 2}}
faults:
  - {name: crash, at: 10s..12s, duration: 30s, action: kill, selector: broker-2}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0]
  kafka-3-of-3:
    - check: write_outage in 32s..42s
      because:
        en: "the follower is down for 30 s, starts in 2 to 6 s and then has to catch up"
        zh: "follower 宕机 30 秒，启动 2 到 6 秒，之后还要追赶日志"
  kafka-2-of-3:
    - check: write_outage in 6900ms..10500ms
      because:
        en: "writes stall until the follower is fenced and removed from the ISR"
        zh: "写入阻塞到 follower 被隔离并移出 ISR 为止"
