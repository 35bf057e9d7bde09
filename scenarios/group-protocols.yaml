# yaml-language-server: $schema=./scenario.schema.json
name: group-protocols
title:
  en: "Rebalancing with the classic and the new consumer protocol (KIP-848)"
  zh: "再均衡：经典协议与新消费者协议（KIP-848）的对比"
lesson:
  en: >-
    With the classic eager protocol, all members revoke their partitions and wait for the slowest member, here one
    that hangs while another joins. With the consumer protocol (KIP-848, generally available since 4.0) the broker
    computes the assignment and each member switches independently: only the partitions that move pause, for one or
    two 5 s heartbeats. A crashed member is not replaced any sooner. Its session timeout is still 45 s, but is now a
    broker setting.
  zh: >-
    使用经典的 eager 协议时，所有成员都要交出分区并等待最慢的成员；本例中有新成员加入时，恰好有一个成员卡住。使用新的 consumer 协议（KIP-848，4.0 起正式可用）时，分配由 broker 计算，各成员独立切换：只有需要迁移的分区会暂停一到两个心跳周期（每个 5 秒）。宕机的成员并不会更快被接替，会话超时仍是 45 秒，只是改为在 broker 端配置。
teaches: [K15, M03, K37]
seed: 1
duration: 125s
streams:
  - name: t0
    partitions: 8
    messageSize: 256B
    producers: [{count: 1, rate: 24, route: each}]
    consumers: [{count: 3, group: g}, {count: 1, group: g, start: 15s}]
hardware: cloud-ssd
systems:
  kafka-classic:
    model: kafka
    version: "4.1"
    brokers: 3
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  kafka-cooperative: {like: kafka-classic, consumer: {partition.assignment.strategy: cooperative-sticky}}
  kafka-consumer: {like: kafka-classic, consumer: {group.protocol: consumer}}
  kafka-consumer-10s:
    like: kafka-consumer
    broker: {group.consumer.session.timeout.ms: 10000, group.consumer.min.session.timeout.ms: 10000}
faults:
  - {name: hang, at: 10s, duration: 20s, action: pause, selector: consumer-0}
  - {name: close, at: 45s..48s, duration: 12s, action: stop, selector: consumer-1}
  - {name: death, at: 70s..73s, action: client-crash, selector: consumer-2}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0, write_outage == 0s]
  kafka-classic:
    - check: reads_stopped in 11s..16s
      because:
        en: "the rebalance waits for the hung member, and the whole group stops"
        zh: "再均衡要等待卡住的成员，整个组都停止消费"
  kafka-cooperative:
    - check: reads_stopped == 0s
      because:
        en: "the other members keep consuming; the new member waits until the hung one resumes"
        zh: "其他成员继续消费，新成员要等卡住的成员恢复后才能分到分区"
  kafka-consumer:
    - check: reads_stopped == 0s
      because: {en: "members do not wait for each other", zh: "成员之间不需要互相等待"}
    - check: read_outage <= 6s
      during: close
      because:
        en: "a partition that moves waits for its new owner's next heartbeat"
        zh: "迁移的分区要等新成员的下一次心跳"
    - check: read_outage in 40s..52s
      during: death
      because:
        en: "a crashed consumer remains a member until its session expires"
        zh: "宕机的消费者在会话过期之前仍是组成员"
  kafka-consumer-10s:
    - check: read_outage in 5s..17s
      during: death
      because:
        en: "the session timeout is set on the broker, together with its minimum"
        zh: "会话超时及其下限都在 broker 端配置"
