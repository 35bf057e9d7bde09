# yaml-language-server: $schema=./scenario.schema.json
name: controller-dies
title:
  en: "The Kafka controller crashes: who replaces it, and what has to wait?"
  zh: "Kafka controller 宕机：谁来接替，哪些操作要等待？"
lesson:
  en: >-
    The controller is the broker that holds the ephemeral node /controller in ZooKeeper. After it crashes, the node
    remains until its 18 s session expires; then the first broker to recreate the node becomes the controller.
    Producers and consumers are not affected. If a partition leader crashes in the meantime, its election needs the
    new controller, which is in place before that leader's own session expires.
  zh: >-
    在 ZooKeeper 中持有临时节点 /controller 的 broker 就是 controller。它宕机后，该节点要等 18 秒的会话过期才会删除，随后最先重建该节点的 broker 成为新 controller。生产和消费不受影响。如果这期间有分区 leader 宕机，选举需要由新 controller 执行，而新 controller 在该 leader 的会话过期之前就已产生。
teaches: [K19, K12, K05]
seed: 1
duration: 70s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
hardware: cloud-ssd
systems:
  kafka-controller-only:
    model: kafka
    version: "3.9"
    brokers: 4
    coordination: zookeeper
    controller: broker-4
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  kafka-leader-only: {like: kafka-controller-only}
  kafka-leader-too: {like: kafka-controller-only}
faults:
  - {name: controller, at: 10s..12s, duration: 50s, action: kill, selector: broker-4, systems: [kafka-controller-only, kafka-leader-too]}
  - {name: leader, at: 14s..16s, duration: 50s, action: kill, selector: broker-1, systems: [kafka-leader-only, kafka-leader-too]}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0]
  kafka-controller-only:
    - check: write_outage == 0s
      because: {en: "messages do not pass through the controller", zh: "消息不经过 controller"}
    - check: elections == 0
      because: {en: "the controller was not the leader of any partition", zh: "controller 不是任何分区的 leader"}
  kafka-leader-only:
    - check: write_outage in 10s..22s
      because: {en: "the election waits for the leader's session to expire", zh: "选举要等 leader 的会话过期"}
  kafka-leader-too:
    - check: write_outage in 10s..24s
      because:
        en: "the new controller is in place before the leader's session expires"
        zh: "新 controller 在 leader 的会话过期之前就已产生"
