# yaml-language-server: $schema=./scenario.schema.json
name: two-masters
title:
  en: "One of two masters crashes: sends succeed unless they are bound to its queues"
  zh: "双主部署宕机一台：只有必须写入其队列的消息发送失败"
lesson:
  en: >-
    Several broker groups keep a topic writable, because a send that fails quickly is retried on another group. Messages already
    stored on the crashed group cannot be consumed until it returns. Producers that select a queue by key map their
    keys to different queues when the route changes, which breaks ordering. An ordered topic keeps the mapping and
    rejects half of the keys instead.
  zh: >-
    多个 broker 组可以让 topic 持续可写，因为很快失败的发送会改发到其他组。已经保存在宕机组上的消息要等它恢复后才能消费。按 key 选择队列的生产者在路由变化后会把 key 映射到不同的队列，从而破坏顺序。顺序 topic 会保持映射不变，代价是一半的 key 无法写入。
teaches: [R08, M04, R38]
seed: 1
duration: 60s
hardware: cloud-ssd
systems:
  rocketmq-any-queue:
    model: rocketmq
    version: "4.9"
    mode: classic
    brokerGroups: 2
    slaves: 0
    streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 1, rate: 50, send: sync}], consumers: [{count: 1}]}]
  rocketmq-keys: {like: rocketmq-any-queue, streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 1, rate: 50, keys: 8, send: sync}], consumers: [{count: 1}]}]}
  rocketmq-order-topic: {like: rocketmq-any-queue, streams: [{name: t0, messageSize: 1KiB, partitions: 2, topic: {order: true}, producers: [{count: 1, rate: 50, keys: 8, send: sync}], consumers: [{count: 1}]}]}
faults:
  - {name: kill, at: 5s..6s, duration: 30s, action: kill, selector: primary(a)}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0, elections == 0]
  rocketmq-any-queue:
    - check: writes_stopped <= 3500ms
      because:
        en: "the other group accepts the messages; only a send in flight on the closed connection may wait 3 s"
        zh: "另一个 broker 组接收了消息，只有连接关闭时在途的那一条可能要等 3 秒"
    - check: rejected == 0
      because: {en: "every send succeeds on one of the groups", zh: "每次发送都能在某个 broker 组上成功"}
  rocketmq-keys:
    - check: rejected in 1..800
      because:
        en: "a send with a queue selector is not retried, so half of the keys fail until the route refresh"
        zh: "使用队列选择器的发送不会重试，刷新路由之前一半的 key 会失败"
    - check: writes_stopped <= 3500ms
      because: {en: "keys on the other group wait for at most one send that times out", zh: "映射到另一个 broker 组的 key 最多等待一次发送超时"}
  rocketmq-order-topic:
    - check: reordered == 0
      because: {en: "each key stays on its queue", zh: "每个 key 始终对应同一个队列"}
    - check: rejected >= 600
      because:
        en: "half of 50 messages/s are rejected for at least 33 s"
        zh: "每秒 50 条消息中的一半被拒绝，至少持续 33 秒"
