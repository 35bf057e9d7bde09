# yaml-language-server: $schema=../scenario.schema.json
name: jepsen-kafka-2013
x-source: 'aphyr.com/posts/293-jepsen-kafka'
x-class: allowed
title:
  en: "Jepsen 2013: the leader is partitioned from its followers, then crashes"
  zh: "Jepsen 2013：leader 与 follower 断开，随后宕机"
lesson:
  en: >-
    In the first Jepsen test of Kafka, only replication traffic is blocked. Clients and ZooKeeper still reach the
    leader, so it shrinks the ISR to itself and acknowledges alone. Then it crashes, and a replica outside the ISR is
    elected. Unclean leader election was enabled by default before 0.11. With min.insync.replicas=2 the leader cannot
    acknowledge alone.
  zh: >-
    在 Jepsen 对 Kafka 的首次测试中，只有复制流量被阻断。客户端和 ZooKeeper 仍能访问 leader，于是它把 ISR 收缩到只剩自己并单独确认消息；随后它宕机，ISR 之外的副本当选。0.11 之前默认允许 unclean 选举。设置 min.insync.replicas=2 后，leader 就无法单独确认消息。
teaches: [K07, K13]
seed: 1
duration: 130s
streams:
  - name: t0
    messageSize: 256B
    producers: [{count: 2, rate: 50}]
    consumers: [{start: drain}]
hardware: cloud-ssd
systems:
  kafka-as-in-2013:
    model: kafka
    version: "3.9"
    brokers: 4
    coordination: zookeeper
    controller: broker-4
    assignment: [[1, 2, 3]]
    topic: {replication.factor: 3, min.insync.replicas: 1, unclean.leader.election.enable: true}
    producer: {acks: all}
  kafka-clean: {like: kafka-as-in-2013, topic: {unclean.leader.election.enable: false}}
  kafka-min-2: {like: kafka-as-in-2013, topic: {min.insync.replicas: 2}}
faults:
  - {name: cut, at: 10s, duration: 90s, action: partition, between: [broker-1, broker-2+broker-3], port: replication}
  - {name: crash, at: 70s..72s, duration: 40s, action: kill, selector: broker-1}
expect:
  all: [corrupted == 0, phantom == 0, violations == 0]
  kafka-as-in-2013:
    - check: lost in 2000..3150
      because: {en: "all messages acknowledged since the partition began are lost", zh: "分区开始后确认的消息全部丢失"}
    - check: lost.unreplicated-tail == lost
      because: {en: "no other replica received these messages", zh: "其他副本从未收到这些消息"}
  kafka-clean:
    - check: lost == 0
      because:
        en: "the partition stays offline until the only up-to-date replica returns"
        zh: "分区会一直等待唯一数据完整的副本恢复"
    - check: writes_stopped of fault(crash) >= 40s
      because: {en: "writes stall until the old leader is back", zh: "原 leader 恢复之前无法写入"}
  kafka-min-2:
    - check: lost == 0
      because: {en: "the leader cannot acknowledge alone", zh: "leader 无法单独确认消息"}
    - check: writes_stopped >= 55s
      because:
        en: "writes are rejected although a majority of the replicas is healthy"
        zh: "尽管多数副本正常，写入仍被拒绝"
