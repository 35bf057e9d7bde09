# yaml-language-server: $schema=./scenario.schema.json
name: memory-alarm
title:
  en: "A memory alarm on one node blocks every publisher in the cluster"
  zh: "一个节点内存告警，整个集群的发布者都被阻塞"
lesson:
  en: >-
    RabbitMQ's resource alarms are cluster-wide. When one node exceeds vm_memory_high_watermark (40% of its memory),
    all nodes stop reading from publishing connections, even those that do not use that node. Connections that only
    consume are unaffected. No message is lost or rejected; publishers simply block.
  zh: >-
    RabbitMQ 的资源告警作用于整个集群。只要有一个节点的内存超过 vm_memory_high_watermark（内存的 40%），所有节点都会停止读取发布者的连接，即使这些连接与该节点无关。只做消费的连接不受影响。消息既不会丢失也不会被拒绝，发布者只是被阻塞。
teaches: [M02, B29, B62]
seed: 1
duration: 30s
streams:
  - name: q
    home: n1
    backlog: {messages: 3000}
    producers: [{count: 2, rate: 200, at: n2}]
    consumers: [{at: n1, process: 5ms, prefetch: 20}]
hardware: cloud-ssd
systems:
  rabbitmq:
    version: "3.12"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    producer: {confirms: true, delivery_mode: 2}
  rabbitmq-watermark-60: {like: rabbitmq, broker: {vm_memory_high_watermark: 0.6}}
faults:
  - {name: memory, at: 10s..12s, duration: 10s, action: memory, selector: n3, used: 45%}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0]
  rabbitmq:
    - check: write_outage in 9s..11.5s
      because: {en: "publishers on every node are blocked", zh: "所有节点上的发布者都被阻塞"}
    - check: read_outage < 1s
      because: {en: "connections that only consume are not blocked", zh: "只做消费的连接不会被阻塞"}
    - check: nacked == 0
      because:
        en: "the broker does not read the socket, so it rejects nothing"
        zh: "broker 不再读取 socket，因此也不会拒绝消息"
  rabbitmq-watermark-60:
    - check: write_outage == 0s
      because: {en: "45% is below the watermark of 60%", zh: "45% 低于 60% 的水位线"}
