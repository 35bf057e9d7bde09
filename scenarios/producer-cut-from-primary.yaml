# yaml-language-server: $schema=./scenario.schema.json
name: producer-cut-from-primary
title:
  en: "One producer cannot reach the primary, while the cluster is healthy"
  zh: "集群正常，但一个生产者连不上主节点"
lesson:
  en: >-
    A cluster does not fail over for one client. In Kafka only the leader accepts writes to a partition, so the
    producer fails until the network recovers. A RocketMQ producer switches to another broker group if there is one,
    but up to 5.2 its asynchronous sends also stall while all its threads are trying to connect. A RabbitMQ client can
    use any other node once its heartbeat has timed out, unless a publish is still blocked in the full socket buffer.
  zh: >-
    集群不会因为某个客户端连不上而做故障转移。Kafka 只有 leader 能接收分区的写入，所以该生产者只能等网络恢复。RocketMQ 的生产者可以改发到其他 broker 组，但在 5.2 及以前，如果所有发送线程都阻塞在建立连接上，异步发送也会受阻。RabbitMQ 客户端在心跳超时后可以改连任意其他节点，除非发布操作仍阻塞在写满的 socket 缓冲区上。
teaches: [M02, K05, R08]
seed: 1
duration: 75s
drain: {quiet: 30s}
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 2, producerRate: 60, messageSize: 512B, consumersPerTopic: 1}
hardware: cloud-ssd
systems:
  kafka:
    version: "3.9"
    brokers: 3
    coordination: kraft
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  rocketmq-1-group:
    model: rocketmq
    version: "4.9"
    mode: classic
    brokerGroups: 1
    slaves: 1
  rocketmq-2-groups: {like: rocketmq-1-group, brokerGroups: 2}
  rocketmq-2-groups-5.3: {like: rocketmq-2-groups, version: "5.3"}
  rabbitmq-plain:
    model: rabbitmq
    version: "3.12"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    producer: {confirms: true, delivery_mode: 2}
  rabbitmq-heartbeat-5: {like: rabbitmq-plain, producer: {heartbeat: 5s, interrupt_blocked_publish: true}}
faults:
  - {name: cut, at: 10s..12s, duration: 30s, action: partition, between: [producer-0, primary], systems: [kafka, rabbitmq-plain, rabbitmq-heartbeat-5]}
  - {name: cut-from-master, at: 10s..12s, duration: 30s, action: partition, between: [producer-0, broker-a-0], systems: [rocketmq-1-group, rocketmq-2-groups, rocketmq-2-groups-5.3]}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0]
  kafka:
    - check: writes_stopped of producer-0 >= 30s
      because:
        en: "the producer fails until the partition heals and it retries"
        zh: "生产者要等分区恢复并重试后才能成功"
    - check: elections == 0
      because: {en: "the brokers see no failure", zh: "broker 没有感知到任何故障"}
  rocketmq-1-group:
    - check: writes_stopped of producer-0 >= 29s
      because: {en: "there is no other broker group", zh: "没有其他 broker 组可用"}
  rocketmq-2-groups:
    - check: writes_stopped of producer-0 <= 29s
      because:
        en: "each failed connection attempt blocks one of a few threads for 3 s"
        zh: "每次连接失败都会占用一个线程 3 秒，而线程只有几个"
  rocketmq-2-groups-5.3:
    - check: writes_stopped of producer-0 <= 7s
      because:
        en: "after one 3 s timeout the producer uses the other broker group"
        zh: "一次 3 秒超时之后，生产者改发到另一个 broker 组"
  rabbitmq-plain:
    - check: writes_stopped of producer-0 >= 30s
      because:
        en: "with a 60 s heartbeat, the partition heals before the client detects it"
        zh: "心跳为 60 秒，客户端还没发现故障，分区就已恢复"
  rabbitmq-heartbeat-5:
    - check: write_outage of producer-0 <= 15s
      because:
        en: "the connection times out after 10 s, and the client connects to another node"
        zh: "连接在 10 秒后超时，客户端改连其他节点"
