# yaml-language-server: $schema=./scenario.schema.json
name: controller-outage
title:
  en: "ZooKeeper is down: traffic continues until a broker fails"
  zh: "ZooKeeper 不可用：只要 broker 不出故障，读写就不受影响"
lesson:
  en: >-
    Producers and consumers need neither ZooKeeper nor the controller, but the cluster's metadata cannot change
    without them. If a leader crashes during the outage, no new leader is elected until they are back. If a follower
    crashes, the ISR cannot shrink, so writes with acks=all stall.
  zh: >-
    生产和消费都不依赖 ZooKeeper 或 controller，但没有它们，集群元数据就无法变更。如果这期间 leader 宕机，要等它们恢复后才能选举；如果 follower 宕机，ISR 无法收缩，acks=all 的写入会一直阻塞。
teaches: [K12, K05, K33]
seed: 1
duration: 80s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
hardware: cloud-ssd
systems:
  kafka-quorum-lost:
    model: kafka
    version: "3.9"
    brokers: 4
    coordination: zookeeper
    controller: broker-4
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  kafka-then-leader-dies: {like: kafka-quorum-lost}
  kafka-then-follower-dies: {like: kafka-quorum-lost}
  kafka-kraft-quorum-lost: {like: kafka-quorum-lost, coordination: kraft, controller: null}
faults:
  - {name: zookeeper, at: 10s, duration: 30s, action: kill, selector: zk-1+zk-2, process: zookeeper, systems: [kafka-quorum-lost, kafka-then-leader-dies, kafka-then-follower-dies]}
  - {name: controllers, at: 10s, duration: 30s, action: kill, selector: controller-1+controller-2, process: controller, systems: [kafka-kraft-quorum-lost]}
  - {name: leader, at: 15s, duration: 60s, action: kill, selector: broker-1, systems: [kafka-then-leader-dies]}
  - {name: follower, at: 15s, duration: 60s, action: kill, selector: broker-2, systems: [kafka-then-follower-dies]}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0]
  kafka-quorum-lost:
    - check: write_outage == 0s
      because: {en: "producers do not need ZooKeeper", zh: "生产者不依赖 ZooKeeper"}
    - check: read_outage == 0s
      because: {en: "consumers do not need ZooKeeper", zh: "消费者不依赖 ZooKeeper"}
  kafka-then-leader-dies:
    - check: write_outage in 40s..58s
      because:
        en: "ZooKeeper returns after 25 s, and then a full 18 s session has to expire"
        zh: "ZooKeeper 在 25 秒后恢复，之后还要等一个完整的 18 秒会话过期"
  kafka-then-follower-dies:
    - check: write_outage in 24s..45s
      because: {en: "the ISR cannot shrink until ZooKeeper is back", zh: "ZooKeeper 恢复之前 ISR 无法收缩"}
  kafka-kraft-quorum-lost:
    - check: write_outage == 0s
      because:
        en: "with KRaft, traffic also continues when two of three controllers are down"
        zh: "KRaft 模式下，三个 controller 宕机两个同样不影响读写"
