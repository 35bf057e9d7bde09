# yaml-language-server: $schema=../scenario.schema.json
name: jepsen-rabbitmq-2014
x-source: 'aphyr.com/posts/315-jepsen-rabbitmq; 5d339c4f90'
x-class: known
title:
  en: "Jepsen 2014: under pause_minority, the minority confirms messages that are lost"
  zh: "Jepsen 2014：pause_minority 下少数派确认的消息丢失"
lesson:
  en: >-
    Jepsen tested RabbitMQ with five nodes, a queue with three replicas, and network partitions. A node in the
    minority does not pause until net_ticktime has passed. Up to 3.3.4 it then confirms the messages that were waiting
    for the unreachable mirrors, and its replica is discarded when the partition heals. Since 3.3.5 a node that is
    about to pause sends no confirms.
  zh: >-
    Jepsen 测试 RabbitMQ 时使用了五个节点、一个三副本队列和网络分区。少数派节点要经过 net_ticktime 才会暂停。3.3.4 及以前，它此时会确认那些正在等待失联镜像的消息，而分区恢复后它的副本会被丢弃。从 3.3.5 起，即将暂停的节点不再发出确认。
teaches: [B07, M06]
seed: 1
duration: 150s
drain: {quiet: 30s}
streams:
  - name: q
    home: n1
    producers: [{count: 5, rate: 100}]
    consumers: [{count: 2, start: drain}]
hardware: cloud-ssd
systems:
  rabbitmq-3.3:
    model: rabbitmq
    version: "3.3"
    nodes: 5
    queue: {durable: true}
    policy: {ha-mode: exactly, ha-params: 3, ha-sync-mode: automatic}
    broker: {net_ticktime: 12, cluster_partition_handling: pause_minority}
    producer: {confirms: true, delivery_mode: 2}
  rabbitmq-3.12: {like: rabbitmq-3.3, version: "3.12"}
faults:
  - {name: halves, at: 10s..14s, duration: 30s, every: 60s, times: 2, action: partition, groups: [[n1], [n2, n3, n4, n5]]}
expect:
  all: [corrupted == 0, phantom == 0, violations == 0]
  rabbitmq-3.3:
    - check: lost >= 100
      because:
        en: "the minority confirms messages between detecting the partition and pausing"
        zh: "少数派从发现分区到暂停的这段时间内确认了消息"
  rabbitmq-3.12:
    - check: lost == 0
      because: {en: "the minority confirms nothing", zh: "少数派不会确认消息"}
