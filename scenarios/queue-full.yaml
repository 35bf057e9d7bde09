# yaml-language-server: $schema=./scenario.schema.json
name: queue-full
title: {en: "A queue reaches its maximum length with no consumer", zh: "队列无人消费，达到长度上限"}
lesson:
  en: >-
    A full queue must either reject new messages or drop old ones. With x-max-length the default overflow behaviour is
    drop-head: the oldest messages are dropped, even if they were confirmed, and the publisher is not told. With
    reject-publish, new messages are nacked and confirmed messages are kept. RocketMQ and Kafka instead delete old log
    data by age and size.
  zh: >-
    队列满了之后，要么拒绝新消息，要么丢弃旧消息。设置 x-max-length 后，默认的溢出策略是 drop-head：最早的消息即使已确认也会被丢弃，发布者不会得到通知。使用 reject-publish 时，新消息会收到 nack，已确认的消息都会保留。RocketMQ 和 Kafka 则按时间和大小清理旧日志。
teaches: [M01, B05, B25, M31, B58]
seed: 1
duration: 15s
streams:
  - name: q
    home: n1
    producers: [{count: 2, rate: 100, at: n2}]
    consumers: [{at: n3, start: drain}]
hardware: cloud-ssd
systems:
  rabbitmq-drop-head:
    model: rabbitmq
    version: "3.12"
    nodes: 3
    queue: {x-queue-type: classic, durable: true, x-max-length: 500}
    producer: {confirms: true, delivery_mode: 2}
  rabbitmq-reject: {like: rabbitmq-drop-head, queue: {x-overflow: reject-publish}}
expect:
  all: [corrupted == 0, phantom == 0, violations == 0]
  rabbitmq-drop-head:
    - check: acked == attempted
      because: {en: "every message is confirmed", zh: "所有消息都得到了确认"}
    - check: lost.retention in 990..1000
      because: {en: "1,500 messages are published, and only 500 fit", zh: "共发布 1,500 条，队列只能容纳 500 条"}
  rabbitmq-reject:
    - check: acked in 500..505
      because:
        en: "the queue accepts its limit plus the messages in flight"
        zh: "队列接收的消息数为长度上限加上少量在途消息"
    - check: lost == 0
      because: {en: "all confirmed messages are kept", zh: "已确认的消息全部保留"}
allowProblems: {rabbitmq-reject: [failed-without-fault]}
