# yaml-language-server: $schema=./scenario.schema.json
name: add-queues
title: {en: "Queues are added to a RocketMQ topic in use", zh: "给使用中的 RocketMQ topic 增加队列"}
lesson:
  en: >-
    Producers and consumers learn of new queues separately, when they next poll a NameServer, and consumers then wait for
    their next rebalance. Messages in the new queues are late, but unlike in Kafka they are not skipped: the broker starts
    a group at offset 0 of a queue whose first message is still in memory. The order per key is lost, even for an orderly
    consumer, because the producer selects a queue by the key modulo the number of queues.
  zh: >-
    生产者和消费者各自在下一次轮询 NameServer 时才得知新队列，消费者还要再等到下一次重平衡。新队列中的消息会延迟，但与 Kafka 不同，它们不会被跳过：只要队列的第一条消息还在内存中，broker 就让消费者组从 offset 0 开始消费。由于生产者按 key 对队列数取模来选择队列，即使是顺序消费者，同一个 key 的消息也会乱序。
teaches: [R46, R38]
duration: 60s
drain: {quiet: 30s}
streams:
  - name: orders
    partitions: 2
    messageSize: 256B
    producers: [{rate: 20, keys: 20, send: sync, pollNameServerInterval: 5000}]
    consumers: [{orderly: true}]
systems:
  rocketmq: {version: "4.9", slaves: 0}
  rocketmq-lagging:                    # the consumer is at least 8 s behind when the keys move, and finds the new queue within 3 s
    like: rocketmq
    streams:
      - name: orders
        partitions: 2
        messageSize: 256B
        producers: [{rate: 20, keys: 20, send: sync, pollNameServerInterval: 5000}]
        consumers: [{orderly: true, process: 100ms, pollNameServerInterval: 1000, rebalanceWaitInterval: 2000}]
operations:
  - {at: 8s, do: add-partitions, topic: orders, partitions: 3}
expect:
  all: [lost == 0, skipped == 0]
  rocketmq:
    - check: read_outage <= 51s
      because: {en: "the consumer finds the new queue within one route poll and one rebalance", zh: "消费者最多经过一次路由轮询和一次重平衡就能发现新队列"}
  rocketmq-lagging:
    - check: reordered > 0
      because: {en: "a key's new messages overtake its backlog in the old queue", zh: "同一个 key 的新消息越过了它在原队列中积压的消息"}
