# yaml-language-server: $schema=../scenario.schema.json
name: queue-node-down-by-version
x-source: 'rabbitmq-server PR 4563'
x-class: known
title:
  en: "Publishing while the queue's node is down, before and after RabbitMQ 3.11"
  zh: "队列所在节点宕机时发布消息：RabbitMQ 3.11 前后的区别"
lesson:
  en: >-
    What a publisher is told while a queue's only node is down depends on the version. Up to 3.10 the message is
    unroutable, so it is dropped and still confirmed; with the mandatory flag it is at least returned. Since 3.11 the
    queue stays in the routing table and every publish is nacked, so confirms can be trusted.
  zh: >-
    队列唯一的节点宕机时，发布者得到的结果取决于版本。3.10 及以前，消息因无法路由而被丢弃，却仍会得到确认；设置 mandatory 后至少会被退回。从 3.11 起，队列仍保留在路由表中，每次发布都会收到 nack，因此发布确认是可信的。
teaches: [B01, B05]
seed: 1
duration: 40s
streams:
  - name: q
    home: n1
    producers: [{count: 2, rate: 100, at: n2}]
    consumers: [{at: n2}]
hardware: cloud-ssd
systems:
  rabbitmq-3.10:
    model: rabbitmq
    version: "3.10"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    producer: {confirms: true, delivery_mode: 2}
  rabbitmq-3.10-mandatory: {like: rabbitmq-3.10, producer: {mandatory: true}}
  rabbitmq-3.12: {like: rabbitmq-3.10, version: "3.12"}
faults:
  - {name: crash, at: 10s, duration: 8s, action: kill, selector: home(q)}
expect:
  all: [corrupted == 0, phantom == 0, violations == 0]
  rabbitmq-3.10:
    - check: lost.acked-while-home-down in 1150..1750
      because:
        en: "100 messages/s are confirmed and dropped while the node is down (8 s) and starts (4 to 9 s)"
        zh: "节点宕机（8 秒）和启动（4 到 9 秒）期间，每秒 100 条消息被确认并丢弃"
    - check: write_outage < 1s
      because: {en: "every message is confirmed", zh: "所有消息都得到了确认"}
  rabbitmq-3.10-mandatory:
    - check: lost == 0
      because: {en: "a returned message does not count as lost", zh: "被退回的消息不算丢失"}
    - check: returned in 1150..1750
      because: {en: "each message is returned before it is confirmed", zh: "每条消息在确认之前都已被退回"}
  rabbitmq-3.12:
    - check: lost == 0
      because:
        en: "the queue stays in the routing table, so every publish is nacked"
        zh: "队列仍在路由表中，所以每次发布都会收到 nack"
    - check: nacked in 1150..1750
      because: {en: "the application is told and can resend", zh: "应用能得知失败并重发"}
