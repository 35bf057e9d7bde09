# yaml-language-server: $schema=./scenario.schema.json
name: tag-filter
title:
  en: "RocketMQ filters by tag, and a group needs one subscription"
  zh: "RocketMQ 按 tag 过滤，组内订阅必须一致"
lesson:
  en: >-
    A RocketMQ consumer group receives only the messages whose tag it subscribes to. The broker keeps one subscription
    per group and topic. If two members subscribe to different tags, each reads only its own queues and one subscription
    replaces the other, so most messages reach neither of them.
  zh: >-
    RocketMQ 消费者组只会收到它订阅的 tag 的消息。Broker 对每个组和 topic 只保存一份订阅。如果两个成员订阅不同的 tag，它们各自只读自己的队列，订阅又会互相覆盖，大部分消息两个成员都收不到。
teaches: [R20, R43, M64, R35]
duration: 10s
drain: {quiet: 5s}
streams:
  - name: orders
    partitions: 4
    messageSize: 256B
    producers: [{rate: 20, tags: paid}, {rate: 20, tags: shipped}]
    consumers: [{count: 2}]
systems:
  both-tags: {model: rocketmq, version: "4.9", slaves: 0, consumer: {subExpression: "paid || shipped"}}
  one-tag: {like: both-tags, consumer: {subExpression: paid}}
  inconsistent:
    like: both-tags
    streams:
      - name: orders
        partitions: 4
        messageSize: 256B
        producers: [{rate: 20, tags: paid}, {rate: 20, tags: shipped}]
        consumers: [{subExpression: paid}, {subExpression: shipped}]
expect:
  both-tags:
    - check: delivered == 400
      because: {en: "the group subscribes to both tags", zh: "消费者组订阅了两个 tag"}
  one-tag:
    - check: delivered == 200
      because: {en: "the other tag is filtered out", zh: "另一个 tag 被过滤掉"}
  inconsistent:
    - check: delivered < 200
      because: {en: "each member filters out what the other one wants", zh: "每个成员都过滤掉了另一个成员需要的消息"}
allowProblems: {inconsistent: [skipped]}
