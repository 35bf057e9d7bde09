# yaml-language-server: $schema=./scenario.schema.json
name: confirm-and-fsync
title: {en: "Does a publisher confirm mean that the message is on disk?", zh: "收到发布确认，消息就一定落盘了吗？"}
lesson:
  en: >-
    Up to RabbitMQ 3.12, a persistent message is confirmed only after an fsync. Since 3.13, a body of 4 KiB or more is
    written to the shared message store and confirmed without waiting for the fsync, so a power loss on the only
    replica loses confirmed messages. Since 4.0, a classic queue confirms messages of every size that way. With their
    default settings, Kafka and RocketMQ do not wait for the disk either.
  zh: >-
    RabbitMQ 3.12 及以前，持久化消息在 fsync 之后才确认。从 3.13 起，4 KiB 及以上的消息体写入共享消息存储后就会确认，不再等待 fsync，因此唯一的副本断电会丢失已确认的消息。从 4.0 起，经典队列对任何大小的消息都是如此。Kafka 和 RocketMQ 在默认配置下同样不等待刷盘。
teaches: [B06, M05]
seed: 1
duration: 45s
boot: {os: 5s}
workload: {messageSize: 8KiB}
streams:
  - name: q
    home: n1
    producers: [{count: 2, rate: 100, at: n2}]
    consumers: [{at: n3, start: drain}]
hardware: cloud-ssd
systems:
  rabbitmq-3.12:
    model: rabbitmq
    version: "3.12"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    producer: {confirms: true, delivery_mode: 2}
  rabbitmq-3.13: {like: rabbitmq-3.12, version: "3.13"}
faults:
  - {name: power, at: 10s..12s, duration: 5s, action: power-loss, selector: home(q), crash: all}
expect:
  all: [corrupted == 0, phantom == 0, violations == 0]
  rabbitmq-3.12:
    - check: lost == 0
      because:
        en: "the queue index and the shared store are fsynced before the confirm"
        zh: "队列索引和共享存储在确认之前都已刷盘"
  rabbitmq-3.13:
    - check: lost.unsynced-page-cache >= 500
      because: {en: "the body is only in the page cache when it is confirmed", zh: "确认时消息体还只在页缓存中"}
    - check: lost.unsynced-page-cache == lost
      because: {en: "there is no other cause of loss", zh: "没有其他原因造成的丢失"}
