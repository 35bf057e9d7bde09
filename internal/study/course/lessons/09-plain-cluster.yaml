title: {en: RabbitMQ's plain cluster, zh: RabbitMQ 的普通集群}
cards: [B01, B06, B27, B36, B60]
scenario: plain-vs-mirrored
systems:
  - {name: rabbitmq-plain, label: {en: Classic queue in a plain cluster, zh: 普通集群中的经典队列}}
views:
  - {name: crash, system: rabbitmq-plain, shift: 1ms, messages: 1, for: 72s, then: {from: {event: fault-start}, shift: -25ms, messages: 6}}
opening: {view: crash}

intro:
  en: >-
    Three RabbitMQ nodes form a cluster. A durable classic queue was declared on n1, and holds a backlog of persistent messages.
    The producers are connected to n2, and the consumer to n3. Then n1, which has no client at all, crashes and is restarted.
  zh: 三个 RabbitMQ 节点组成集群。一个持久化的经典队列声明在 n1 上，里面积压着持久化消息。生产者连接 n2，消费者连接 n3。随后，没有任何客户端连接的 n1 宕机并重启。

question:
  en: What happens to the queue?
  zh: 这个队列会怎样？
choices:
  - {en: The other nodes keep serving it, zh: 其他节点继续提供服务, if: rabbitmq-plain.read_outage < 2}
  - {en: It stops and comes back empty, zh: 暂时不可用，恢复后消息丢失, if: rabbitmq-plain.read_outage > 10 and rabbitmq-plain.lost > 0}
  - {en: It stops and comes back with its messages, zh: 暂时不可用，恢复后消息还在, if: rabbitmq-plain.read_outage > 10 and rabbitmq-plain.lost == 0}

stops:
  - at: {view: crash, step: deliver}
    highlight: [{request: produce}, {request: forward}, {request: deliver}, {row: q-0, host: n1}]
    cards: [B01, B27, B36]
    en: >-
      Every node has the metadata: which queues exist and where, and the exchanges that route to them. Only n1 has the messages.
      So each one travels from n2 to n1, and from there to n3, which pushes it to the consumer.
    zh: 每个节点都有元数据，知道有哪些交换机和队列、队列在哪里；消息却只在 n1 上。所以每条消息都要从 n2 转到 n1，再转到 n3，由 n3 推给消费者。
  - at: {view: crash, step: down}
    highlight: [{host: n1}, {fact: home}]
    cards: [B60]
    en: >-
      n1 crashes, and the other nodes notice at once. They still know of the queue, but have none of its messages. Publishing and
      consuming both stop.
    zh: n1 宕机，其他节点立刻就发现了。它们仍然知道这个队列，却没有它的任何消息，生产和消费都停了。
  - at: {view: crash, step: reject, message: 7}
    highlight: [{request: reject, last: 2, uncounted: true}, {row: sent}]
    en: >-
      Sends are refused with basic.nack, {rabbitmq-plain.nacked} in all. The producers know this only because they use
      publisher confirms, RabbitMQ's acknowledgements. A nack does not say whether the message was stored.
    zh: 发送被 basic.nack 拒绝，前后共 {rabbitmq-plain.nacked} 次。生产者能知道这一点，是因为开启了发布确认（publisher confirm）。不过 nack 并不说明消息是否已被保存。
  - at: {view: crash, step: up}
    highlight: [{row: q-0, host: n1}]
    en: After {since-fault}, n1 is running again. It has read the queue back from its disk, and the clients carry on.
    zh: 宕机 {since-fault}后，n1 重新启动完毕，从磁盘恢复了队列，生产和消费随之继续。
  - at: {view: crash, step: process, message: 3}
    highlight: [{request: forward, from: n1, last: 1, uncounted: true}, {request: deliver, last: 1, uncounted: true}, {row: processed}]
    en: Messages B and C were confirmed just before the crash. They have waited behind the backlog, and now reach the consumer.
    zh: 消息 B 和 C 是在宕机前一刻确认的。它们排在积压的消息之后，现在也送到了消费者。

figures:
  - {metric: read_outage, en: Reads down, zh: 消费中断}
  - {metric: write_outage, en: Writes down, zh: 写入中断}
  - {metric: lost, en: Confirmed messages lost, zh: 丢失的已确认消息}
verdict:
  en: >-
    The queue was down for {rabbitmq-plain.read_outage}, although two of three nodes were healthy. No confirmed message was
    lost. It is durable, but not highly available.
  zh: 尽管三个节点中有两个正常，队列还是中断了 {rabbitmq-plain.read_outage}。已确认的消息一条没丢：它做到了持久化，但不是高可用。
holds:
  - 1.9 < rabbitmq-plain.amplification < 2.5   # two hops between nodes
  - rabbitmq-plain.write_outage > 10 and rabbitmq-plain.nacked > 1000

try:
  text:
    en: Keep the queue durable, but publish transient messages (delivery_mode=1). What comes back?
    zh: 队列仍然持久化，但改发非持久化消息（delivery_mode=1）。重启后还剩什么？
  system: rabbitmq-plain
  set: [{key: producer.delivery_mode, value: 1}]
  choices:
    - {en: The queue with its messages, zh: 队列和消息都在, if: rabbitmq-plain.lost == 0}
    - {en: An empty queue, zh: 只剩一个空队列, if: rabbitmq-plain.lost > 0 and rabbitmq-plain.recovery.delivered_rate > 0}
    - {en: "Nothing: the queue is gone too", zh: 什么都不剩，队列也没了, if: rabbitmq-plain.recovery.delivered_rate == 0}
  stops:
    - at: {view: crash, step: down}
      highlight: [{row: q-0, host: n1}]
      en: n1 crashes with the same backlog as before. But RabbitMQ does not keep transient messages across a restart.
      zh: n1 宕机，上面的积压和之前一样多。但 RabbitMQ 重启后不会保留非持久化消息。
    - at: {view: crash, step: up}
      highlight: [{row: q-0, host: n1}]
      en: n1 is running again. It has restored the queue from its disk, but none of the messages.
      zh: n1 重新启动了。它从磁盘恢复了队列，却没有恢复任何消息。
  figures:
    - {metric: lost, en: Confirmed messages lost, zh: 丢失的已确认消息}
  verdict:
    en: >-
      The backlog of {rabbitmq-plain.lost} confirmed messages is lost. To survive a restart, the queue must be durable and the
      message persistent.
    zh: 积压的 {rabbitmq-plain.lost} 条已确认消息全部丢失。要想重启后不丢，队列和消息都必须持久化。
  holds: [rabbitmq-plain.lost > 1000]

interview:
  en: >-
    A plain RabbitMQ cluster replicates metadata, not messages. A classic queue lives on one node, and the others forward to it,
    so clients can connect anywhere. More nodes can carry more queues, but a queue is unavailable while its node is down. For
    high availability it needs replicas: mirrors in older versions, a quorum queue today.
  zh: RabbitMQ 的普通集群只复制元数据，不复制消息。经典队列只存在于一个节点上，其他节点负责转发，所以客户端连哪个节点都行。增加节点可以承载更多队列，但队列所在节点一宕机，它就不可用。要高可用就得有副本：旧版本用镜像队列，现在用仲裁队列。

sources:
  - "RabbitMQ: rabbit_classic_queue:deliver, rabbit_classic_queue:handle_event, rabbit_variable_queue:init"
