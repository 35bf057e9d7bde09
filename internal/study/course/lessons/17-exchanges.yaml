title: {en: "Exchanges, bindings and dead letters", zh: 交换机、绑定与死信}
cards: [B15, B16, B43, B24, B11, M76]
scenario: bindings-and-dead-letters
systems:
  - {name: rabbitmq, label: {en: RabbitMQ with a topic exchange, zh: 使用 topic 交换机的 RabbitMQ}}
views:
  - {name: routed, system: rabbitmq, messages: 4, for: 7900ms, hide: [consumer-2]}
opening: {view: routed}

intro:
  en: >-
    A RabbitMQ producer publishes to an exchange, with a routing key, and bindings decide which queues get the message. Here the
    exchange "shop" feeds two queues. The queue orders-0 also has a dead-letter exchange, "dlx", for messages that fail. The
    producers use publisher confirms.
  zh: RabbitMQ 的生产者把消息发给交换机，并带上路由键，由绑定决定哪些队列能收到。这里的交换机 shop 绑定了两个队列。队列 orders-0 还配置了死信交换机 dlx，用来接收处理失败的消息。生产者都开启了发布确认。

question:
  en: One message has the routing key user.created, which matches no binding. What happens to it?
  zh: 有一条消息的路由键是 user.created，不匹配任何绑定。它会怎样？
choices:
  - {en: Its producer gets an error, zh: 生产者收到错误, if: rabbitmq.failed_sends > 0}
  - {en: It goes to the dead-letter queue, zh: 进入死信队列, if: rabbitmq.failed_sends == 0 and rabbitmq.lost == 0}
  - {en: "It is confirmed, and dropped", zh: 得到确认，然后被丢弃, if: rabbitmq.failed_sends == 0 and rabbitmq.lost == 1}

stops:
  - at: {view: routed, step: route, message: 1}
    highlight: [{request: produce, message: 1}, {fact: "order.*"}, {cell: 1, host: n1}]
    en: >-
      A topic exchange compares the routing key with the pattern of each binding: * stands for one word, and # for any number.
      order.created matches order.*, so message A goes to that queue.
    zh: topic 交换机用路由键去匹配每个绑定的模式，* 代表一个单词，# 代表任意多个。order.created 匹配 order.*，所以消息 A 进入对应的队列。
  - at: {view: routed, step: route, message: 2, skip: 1}
    highlight: [{fact: "order.*"}, {fact: "*.paid"}, {cell: 2, host: n1}]
    cards: [B15, B16, B43, M76]
    en: >-
      order.paid matches both bindings, and each queue gets a copy. A direct exchange would need equal keys, and a fanout exchange
      would ignore them.
    zh: order.paid 同时匹配两个绑定，两个队列各得到一份。如果是 direct 交换机，键必须完全相同；如果是 fanout 交换机，则根本不看键。
  - at: {view: routed, step: unroutable, message: 3}
    highlight: [{request: produce, message: 3}, {row: shop}]
    en: user.created matches neither. An exchange stores nothing, so message C is dropped.
    zh: user.created 一个绑定也不匹配。交换机不存储消息，所以消息 C 被丢弃。
  - at: {view: routed, step: ack, message: 3}
    highlight: [{request: ack, message: 3}]
    decides: true
    en: >-
      Its producer gets a confirm all the same. That means only that every matching queue has the message, and there is none. With
      the mandatory flag, the message would be returned first.
    zh: 生产者却照样收到了确认。确认只表示所有匹配的队列都已收下消息，哪怕一个也没有。如果设置了 mandatory，消息会先被退回。
  - at: {view: routed, step: nack, message: 4}
    highlight: [{request: deliver, message: 4}, {request: nack, message: 4}]
    en: Message D does reach its queue. But the consumer cannot process it, and rejects it without requeueing.
    zh: 消息 D 顺利进入了队列，但消费者处理失败，拒绝了它，并且不要求重新入队。
  - at: {view: routed, step: route, message: 4, skip: 1}
    highlight: [{row: dlx}, {cell: 4, host: n1}]
    cards: [B11]
    en: That makes it a dead letter. Its queue republishes it to dlx, whose binding leads to dead-0, where it can be examined or retried.
    zh: 它因此成为死信。队列把它转发给 dlx，再经绑定进入 dead-0，留待排查或重试。

figures:
  - {metric: lost, en: Confirmed messages lost, zh: 丢失的已确认消息}
  - {metric: acked, en: Messages confirmed, zh: 得到确认的消息}
verdict:
  en: >-
    All {rabbitmq.acked} messages were confirmed, and one was in no queue. A dead-letter exchange belongs to a queue, so it never
    sees a message that reached none.
  zh: "{rabbitmq.acked} 条消息全部得到确认，其中一条却没有进入任何队列。死信交换机属于队列，没进过队列的消息到不了它那里。"
holds:
  - rabbitmq.acked == 4 and rabbitmq.lost.unroutable == 1
  - routed.1.processed == 1 and routed.2.processed == 2 and routed.3.processed == 0

try:
  text:
    en: Give "shop" an alternate exchange, and use dlx for that too. What happens to user.created now?
    zh: 给 shop 配置一个备份交换机（alternate exchange），就用现成的 dlx。现在 user.created 会怎样？
  system: rabbitmq
  set: [{key: policy.alternate-exchange, value: dlx}]
  choices:
    - {en: It is still dropped, zh: 仍然被丢弃, if: rabbitmq.lost == 1}
    - {en: It returns to its producer, zh: 被退回给生产者, if: rabbitmq.failed_sends > 0}
    - {en: It goes to the queue dead-0, zh: 进入队列 dead-0, if: rabbitmq.lost == 0 and rabbitmq.failed_sends == 0}
  stops:
    - at: {view: routed, step: route, message: 3}
      highlight: [{request: produce, message: 3}, {row: dlx}, {cell: 3, host: n1}]
      en: No binding of "shop" matches, so it hands message C to its alternate exchange. That is a fanout exchange, which takes any key.
      zh: shop 的绑定都不匹配，于是它把消息 C 交给备份交换机。dlx 是 fanout 类型，任何路由键都接收。
  figures:
    - {metric: lost, en: Confirmed messages lost, zh: 丢失的已确认消息}
  verdict:
    en: Nothing is lost. An alternate exchange catches what reaches no queue, and a dead-letter exchange what fails in one.
    zh: 没有消息丢失。备份交换机接住进不了队列的消息，死信交换机接住在队列里失败的消息。
  holds: [rabbitmq.lost == 0]

interview:
  en: >-
    Producers publish to exchanges, which store nothing and route by bindings: direct by an equal key, topic by a pattern,
    fanout to all queues, and headers by headers. A message that matches no binding is dropped and still confirmed, so I set
    mandatory or an alternate exchange. A message becomes a dead letter when it is rejected without requeueing, expires, is pushed out of a full queue, or exceeds a quorum queue's delivery limit. It then goes to the queue's dead-letter exchange, if there is one.
  zh: 生产者把消息发给交换机，交换机不存消息，只按绑定路由：direct 要求键相同，topic 按模式匹配，fanout 发给所有队列，headers 按消息头匹配。不匹配任何绑定的消息会被丢弃，却照样得到确认，所以要设置 mandatory 或备份交换机。消息被拒绝且不重新入队、过期、被挤出已满的队列，或超过仲裁队列的投递次数上限时，就成为死信；如果队列配置了死信交换机，就转发过去。

sources:
  - "RabbitMQ: rabbit_exchange:route, rabbit_channel:deliver_to_queues, rabbit_dead_letter:publish"
