# yaml-language-server: $schema=./scenario.schema.json
name: exchange-types
title:
  en: "The same messages through a direct, a topic and a fanout exchange"
  zh: "同样的消息经过 direct、topic 和 fanout 交换机"
lesson:
  en: >-
    Three producers publish with the routing keys order.paid, order.shipped and user.created. A direct exchange delivers
    only the key that equals the binding key, a topic exchange every key that matches the pattern, and a fanout exchange
    everything. A message that matches no binding is dropped.
  zh: >-
    三个生产者分别使用路由键 order.paid、order.shipped 和 user.created。direct 交换机只投递与绑定键完全相同的消息，topic 交换机投递所有匹配模式的消息，fanout 交换机全部投递。匹配不到绑定的消息会被丢弃。
teaches: [B38, B42, B43, B44, B22, M76]
duration: 5s
drain: {quiet: 3s}
streams:
  - name: billing
    messageSize: 256B
    producers:
      - {rate: 20, exchange: events, routing_key: order.paid}
      - {rate: 20, exchange: events, routing_key: order.shipped}
      - {rate: 20, exchange: events, routing_key: user.created}
    consumers: [{}]
systems:
  direct: {model: rabbitmq, version: "4.2", nodes: 1, exchanges: ["events:direct"], queue: {bindings: ["events:order.paid"]}}
  topic: {like: direct, exchanges: ["events:topic"], queue: {bindings: ["events:order.*"]}}
  fanout: {like: direct, exchanges: ["events:fanout"]}
expect:
  direct:
    - check: delivered == 100
      because: {en: "one routing key equals the binding key", zh: "只有一个路由键与绑定键相同"}
  topic:
    - check: delivered == 200
      because: {en: "two routing keys match order.*", zh: "两个路由键匹配 order.*"}
  fanout:
    - check: delivered == 300
      because: {en: "the exchange ignores the routing key", zh: "交换机忽略路由键"}
allowProblems: {direct: [lost], topic: [lost]}
