# yaml-language-server: $schema=./scenario.schema.json
name: consumer-gone-silent
title: {en: "A consumer's process crashes, or its machine loses power", zh: "消费者进程崩溃与机器断电的区别"}
lesson:
  en: >-
    When a consumer process crashes, its connection closes, the broker notifies the group at once, and another member
    takes over its queues. When its machine loses power, no connection closes, and its queues stay assigned to it for
    up to two minutes: RocketMQ removes a client 120 s after its last heartbeat. Kafka does the same after a session
    timeout of 45 s.
  zh: >-
    消费者进程崩溃时连接会关闭，broker 立即通知消费者组，其他成员随即接管它的队列。机器断电时连接不会关闭，它的队列最长两分钟无人消费：RocketMQ 在最后一次心跳 120 秒后才剔除客户端。Kafka 对应的会话超时是 45 秒。
teaches: [R07, M03]
seed: 1
duration: 160s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 2}
hardware: cloud-ssd
systems:
  rocketmq-crash:
    model: rocketmq
    version: "4.9"
    mode: classic
    brokerGroups: 1
    slaves: 0
  rocketmq-silence: {like: rocketmq-crash}
  kafka-silence:
    model: kafka
    version: "3.9"
    brokers: 3
    coordination: kraft
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all, route: each}
faults:
  - {name: killed, at: 8s..9s, duration: 145s, action: client-crash, selector: consumer-0, systems: [rocketmq-crash]}
  - {name: powerless, at: 8s..9s, duration: 145s, action: power-loss, selector: consumer-0, systems: [rocketmq-silence, kafka-silence]}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0]
  rocketmq-crash:
    - check: read_outage <= 1s
      because:
        en: "the broker notifies the group as soon as the connection closes"
        zh: "连接关闭后 broker 立即通知消费者组"
  rocketmq-silence:
    - check: read_outage in 85s..135s
      because:
        en: "the consumer is removed 120 s after its last heartbeat, which was up to 30 s before the fault"
        zh: "最后一次心跳（最早在故障前 30 秒）之后 120 秒，消费者才被剔除"
  kafka-silence:
    - check: read_outage in 41s..50s
      because: {en: "session.timeout.ms is 45 s", zh: "session.timeout.ms 为 45 秒"}
