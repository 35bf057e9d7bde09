# yaml-language-server: $schema=./scenario.schema.json
name: disk-full
title: {en: "The primary's disk fills up", zh: "主节点磁盘写满"}
lesson:
  en: >-
    Kafka treats a failed append as a failed log directory: the broker halts, and another replica becomes the leader
    after the usual detection time. RocketMQ rejects writes above 90% disk usage, and producers switch to another
    broker group if there is one. RabbitMQ raises a disk alarm before the disk is full and blocks every publisher in
    the cluster, while consumers continue. None of them loses acknowledged messages.
  zh: >-
    Kafka 把追加写入失败视为日志目录故障：broker 退出，经过正常的故障检测时间后由其他副本接任 leader。RocketMQ 在磁盘使用率超过 90% 时拒绝写入，如果还有其他 broker 组，生产者会改发过去。RabbitMQ 在磁盘写满之前就触发告警，阻塞整个集群的发布者，消费不受影响。三者都不会丢失已确认的消息。
teaches: [M02, K05, K83, R22]
seed: 1
duration: 105s
disk: {capacity: 20GB}
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 2, producerRate: 50, messageSize: 1KiB, consumersPerTopic: 1}
hardware: cloud-ssd
systems:
  kafka:
    version: "3.9"
    brokers: 3
    coordination: zookeeper
    controller: broker-3
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  rocketmq:
    version: "4.9"
    mode: classic
    brokerGroups: 1
    slaves: 0
  rocketmq-2-groups: {like: rocketmq, brokerGroups: 2}
  rabbitmq-plain:
    model: rabbitmq
    version: "3.12"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    producer: {confirms: true, delivery_mode: 2}
faults:
  - {name: full, at: 70s, duration: 25s, action: disk-full, free: 0B, selector: primary, boot: 2s, systems: [kafka]}
  - {name: nearly-full, at: 70s, duration: 25s, action: disk-full, fill: 92%, selector: primary, systems: [rocketmq, rocketmq-2-groups]}
  - {name: low, at: 70s, duration: 25s, action: disk-full, free: 40MB, selector: n3, systems: [rabbitmq-plain]}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0]
  kafka:
    - check: write_outage in 11s..23s
      because:
        en: "the broker halts, and a new leader is elected when its 18 s session expires"
        zh: "broker 退出，18 秒的会话过期后选出新 leader"
    - check: elections in 1..2  # once it has space again, the preferred leader can take the partition back
      because: {en: "a replica with free space becomes the leader", zh: "磁盘还有空间的副本成为 leader"}
  rocketmq:
    - check: write_outage in 10s..36s
      because:
        en: "writes are rejected above 90% usage, which is checked every 10 s"
        zh: "磁盘使用率每 10 秒检查一次，超过 90% 即拒绝写入"
    - check: rejected >= 400
      because: {en: "the messages are rejected, not lost", zh: "消息被拒绝，而不是丢失"}
  rocketmq-2-groups:
    - check: writes_stopped <= 1s
      because: {en: "the other broker group accepts the messages", zh: "另一个 broker 组接收了消息"}
  rabbitmq-plain:
    - check: write_outage in 10s..36s
      because:
        en: "a disk alarm on one node blocks the publishers on all nodes"
        zh: "一个节点的磁盘告警会阻塞所有节点上的发布者"
    - check: late_deliveries == 0
      because: {en: "consumers are not blocked", zh: "消费者不会被阻塞"}
allowProblems: {kafka: [exited]}
