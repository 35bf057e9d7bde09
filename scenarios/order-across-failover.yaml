# yaml-language-server: $schema=./scenario.schema.json
name: order-across-failover
title: {en: "Is message order preserved across a failover?", zh: "故障转移后消息还有序吗？"}
lesson:
  en: >-
    In Kafka, an idempotent producer with acks=all preserves the order within a partition across a leader election. A
    mirrored queue requeues unacknowledged deliveries, so they are delivered again ahead of the other messages. With
    two RocketMQ broker groups, writes continue at once, but keys move to other queues when the route changes. An
    ordered topic keeps each key on its queue and rejects the writes instead.
  zh: >-
    Kafka 使用幂等生产者和 acks=all 时，leader 切换前后分区内的顺序不变。镜像队列会把已投递但未确认的消息重新入队，它们会排在其他消息之前再次投递。RocketMQ 有两个 broker 组时写入可以立即继续，但路由变化后 key 会落到其他队列；顺序 topic 能保持 key 与队列的对应关系，代价是这些写入会被拒绝。
teaches: [M04, K11]
seed: 1
duration: 50s
workload: {producersPerTopic: 1, producerRate: 100, messageSize: 256B, consumersPerTopic: 1}
hardware: cloud-ssd
systems:
  kafka:
    version: "3.9"
    brokers: 3
    coordination: kraft
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  rabbitmq-mirrored:
    model: rabbitmq
    version: "3.12"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    policy: {ha-mode: all, ha-sync-mode: automatic}
    producer: {confirms: true, delivery_mode: 2}
    streams: [{name: t0, messageSize: 256B, backlog: {messages: 300}, producers: [{rate: 100}], consumers: [{process: 9ms, prefetch: 50}]}]
  rocketmq-order-topic: {model: rocketmq, version: "4.9", mode: classic, brokerGroups: 2, slaves: 0, streams: [{name: t0, messageSize: 256B, partitions: 2, topic: {order: true}, producers: [{count: 1, rate: 50, keys: 8, send: sync}], consumers: [{count: 1}]}]}
faults:
  - {name: crash, at: 10s..12s, duration: 20s, action: kill, selector: primary}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0]
  kafka:
    - check: reordered == 0
      because: {en: "the new leader knows the producer's sequence numbers", zh: "新 leader 知道生产者的序列号"}
    - check: duplicates == 0
      because: {en: "retries are deduplicated", zh: "重试的消息会被去重"}
  rabbitmq-mirrored:
    - check: write_outage < 2s
      because: {en: "the oldest mirror is promoted", zh: "最老的镜像被提升为 master"}
    - check: duplicates in 1..60
      because:
        en: "up to 50 unacknowledged deliveries (the prefetch) are redelivered first"
        zh: "最多 50 条（prefetch 值）未确认的消息会被优先重新投递"
  rocketmq-order-topic:
    - check: reordered == 0
      because: {en: "each key stays on its queue", zh: "每个 key 始终对应同一个队列"}
    - check: rejected >= 400
      because: {en: "half of the keys are rejected for 23 s", zh: "一半的 key 在 23 秒内无法写入"}
