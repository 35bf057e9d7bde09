# yaml-language-server: $schema=./scenario.schema.json
name: unroutable-messages
title: {en: "A routing key that matches no binding: dropped, returned or diverted", zh: "路由键没有匹配的绑定：丢弃、退回还是转入备份交换机"}
lesson:
  en: >-
    A topic exchange delivers a message to the queues whose binding matches its routing key. If none matches, RabbitMQ drops
    the message and still confirms it. With the mandatory flag the publisher gets the message back; an alternate exchange
    routes it to a fallback queue instead.
  zh: >-
    topic 交换机把消息投递给绑定键与路由键匹配的队列。一个都不匹配时，RabbitMQ 会丢弃消息，却照样返回 confirm。设置 mandatory 后消息会退回给生产者；配置备份交换机则会把它转入兜底队列。
teaches: [B15, B16, B24]
seed: 1
duration: 10s
drain: {quiet: 5s}
streams:
  - name: eu
    messageSize: 256B
    queue: {bindings: ["orders:eu.#"]}
    producers:
      - {rate: 50, exchange: orders, routing_key: eu.fr.paris}
      - {rate: 50, exchange: orders, routing_key: us.boston}
    consumers: [{}]
  - name: other
    queue: {bindings: ["fallback:"]}
    consumers: [{}]
systems:
  dropped: {model: rabbitmq, version: "4.2", nodes: 1, exchanges: ["orders:topic", "fallback:fanout"], producer: {confirms: true}}
  mandatory: {like: dropped, producer: {mandatory: true}}
  alternate-exchange: {like: dropped, policy: {alternate-exchange: fallback}}
expect:
  dropped:
    - check: lost == 500
      because: {en: "us.boston matches no binding, and is confirmed all the same", zh: "us.boston 不匹配任何绑定，却照样得到 confirm"}
  mandatory:
    - check: lost == 0
      because: {en: "unroutable messages are returned to the publisher", zh: "无法路由的消息被退回给生产者"}
    - check: returned == 500
      because: {en: "unroutable messages are returned to the publisher", zh: "无法路由的消息被退回给生产者"}
  alternate-exchange:
    - check: lost == 0
      because: {en: "unroutable messages go to the fallback queue", zh: "无法路由的消息进入兜底队列"}
    - check: delivered == 1000
      because: {en: "unroutable messages go to the fallback queue", zh: "无法路由的消息进入兜底队列"}
allowProblems: {mandatory: [writes-unrecovered]}
