# yaml-language-server: $schema=./scenario.schema.json
name: bindings-and-dead-letters
title: {en: "Four messages through a topic exchange, and one dead letter", zh: "四条消息经过 topic 交换机，其中一条成为死信"}
lesson:
  en: >-
    An exchange copies a message to every queue whose binding matches its routing key. If none matches, the message is dropped and still
    confirmed. A message that a consumer rejects goes to the dead-letter exchange of its queue; an unroutable one needs an alternate
    exchange.
  zh: >-
    交换机把消息复制给绑定键与路由键匹配的每个队列。一个都不匹配时，消息会被丢弃，却照样得到确认。被消费者拒绝的消息会进入队列的死信交换机；无法路由的消息则要靠备份交换机。
teaches: [B15]
seed: 1
duration: 8s
drain: {quiet: 3s}
network: {latency: 10ms, jitter: 0ms}
streams:
  - name: orders
    messageSize: 256B
    queue: {bindings: ["shop:order.*"], x-dead-letter-exchange: dlx}
    producers:
      - {exchange: shop, routing_key: order.created, rate: [{from: 0s, rate: 1}, {from: 1s, rate: 0}, {from: 6s, rate: 1}, {from: 7s, rate: 0}]}
      - {exchange: shop, routing_key: order.paid, rate: [{from: 2s, rate: 1}, {from: 3s, rate: 0}]}
      - {exchange: shop, routing_key: user.created, rate: [{from: 4s, rate: 1}, {from: 5s, rate: 0}]}
    consumers: [{group: shipping, poison: [p0-1], requeue: false, process: 200ms}]
  - name: payments
    queue: {bindings: ["shop:*.paid"]}
    consumers: [{group: billing, process: 200ms}]
  - name: dead
    queue: {bindings: ["dlx:"]}
    consumers: [{group: support, start: drain}]
systems:
  rabbitmq: {version: "4.2", nodes: 1, exchanges: ["shop:topic", "dlx:fanout"], producer: {confirms: true}}
  alternate-exchange: {like: rabbitmq, policy: {alternate-exchange: dlx}}
expect:
  all: [acked == 4]
  rabbitmq:
    - check: lost.unroutable == 1
      because: {en: "user.created matches no binding", zh: "user.created 不匹配任何绑定"}
  alternate-exchange:
    - check: lost == 0
      because: {en: "the alternate exchange takes what matches no binding", zh: "不匹配任何绑定的消息交给了备份交换机"}
