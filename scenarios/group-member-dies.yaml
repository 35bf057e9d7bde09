# yaml-language-server: $schema=./scenario.schema.json
name: group-member-dies
title: {en: "A consumer group member crashes and restarts", zh: "消费者组成员宕机后重启"}
lesson:
  en: >-
    A partition is assigned to only one member of a group, so a crashed member's partition is not consumed until its
    45 s session expires. If the consumer restarts sooner with a new member ID, it triggers a rebalance that waits for
    the old ID to expire. With the eager protocol the whole group stops during that time. With the cooperative
    protocol the other members keep consuming, and a static member (KIP-345) gets its partitions back at once.
  zh: >-
    一个分区只会分配给组内的一个成员，因此成员宕机后，它的分区要等 45 秒的会话过期才能恢复消费。如果消费者在此之前以新的成员 ID 重启，会触发再均衡，而再均衡要等旧 ID 过期。使用 eager 协议时，整个组在此期间停止消费；使用 cooperative 协议时，其他成员继续消费；静态成员（KIP-345）重启后则能立即拿回原来的分区。
teaches: [M03, M04, K17, K92]
seed: 1
duration: 75s
streams:
  - name: t0
    partitions: 2
    messageSize: 256B
    producers: [{count: 1, rate: 100, route: each}]
    consumers: [{count: 2, group: g}]
hardware: cloud-ssd
systems:
  kafka-eager:
    model: kafka
    version: "3.9"
    brokers: 3
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  kafka-cooperative: {like: kafka-eager, consumer: {partition.assignment.strategy: cooperative-sticky}}
  kafka-static: {like: kafka-eager, consumer: {group.instance.id: member}}
faults:
  - {name: restart, at: 10s..12s, duration: 10s, action: client-crash, selector: consumer-0}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0, write_outage == 0s]
  kafka-eager:
    - check: reads_stopped in 25s..38s
      because:
        en: "the other member revokes its partition and waits for the old member ID to expire"
        zh: "另一个成员也交出了分区，一起等待旧成员 ID 过期"
  kafka-cooperative:
    - check: reads_stopped < 1s
      because: {en: "the other member keeps consuming", zh: "另一个成员继续消费"}
    - check: read_outage in 42s..50s
      because:
        en: "the crashed member's partition is not consumed until its session expires"
        zh: "宕机成员的分区在会话过期之前无人消费"
  kafka-static:
    - check: read_outage in 9900ms..12s
      because: {en: "a static member gets its partition back when it restarts", zh: "静态成员重启后直接拿回原来的分区"}
