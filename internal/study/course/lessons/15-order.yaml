title: {en: "Order by key, retries and failovers", zh: 按 key 保序：重试与故障转移}
cards: [M04, K11, K27, R24, R38]
scenario: order-by-key
systems:
  - {name: kafka-retry, label: {en: "Kafka, plain retries", zh: Kafka 重试，未开启幂等}}
  - {name: kafka-failover, label: {en: "Kafka, a leader crashes", zh: Kafka 的 leader 宕机}}
  - {name: rocketmq-failover, label: {en: "RocketMQ, a master crashes", zh: RocketMQ 的 master 宕机}}
views:
  - {name: retried, system: kafka-retry, messages: 8}
  - {name: waited, system: kafka-failover, messages: 8, hide: [controller-1]}
  - {name: moved, system: rocketmq-failover, messages: 8, hide: [namesrv-1]}
opening: {view: retried}
omits: [high-watermark, committed]

intro:
  en: >-
    The events of one order, such as "created" and "paid", must be processed in sequence, so the producer gives them the order's
    number as their key. Eight messages alternate between two keys, and the last four meet a fault. In this Kafka cluster, a
    producer without idempotence loses its connection. In a second one a leader crashes, and in a RocketMQ cluster a master does.
  zh: 同一个订单的事件（比如“已创建”和“已支付”）必须按顺序处理，所以生产者用订单号作为消息的 key。八条消息交替使用两个 key，后四条会遇到故障：图中的 Kafka 集群（生产者未开启幂等）是连接中断，第二个 Kafka 集群是 leader 宕机，RocketMQ 集群是 master 宕机。

question:
  en: Where does the consumer still get each key's messages in order?
  zh: 在哪种情况下，消费者收到的同一个 key 的消息仍然有序？
choices:
  - en: "In all three: a key has one partition"
    zh: 三种都有序，因为一个 key 只对应一个分区
    if: kafka-retry.overtaken == kafka-failover.overtaken == rocketmq-failover.overtaken == 0
  - en: Only after the crash of Kafka's leader
    zh: 只有 Kafka 的 leader 宕机之后
    if: kafka-failover.overtaken == 0 < kafka-retry.overtaken and rocketmq-failover.overtaken > 0
  - {en: Only after Kafka's retries, zh: 只有 Kafka 重试之后, if: kafka-retry.overtaken == 0 < kafka-failover.overtaken}

stops:
  - at: {view: retried, step: process, message: 4}
    highlight: [{row: orders-0}, {row: orders-1}]
    cards: [K27]
    en: >-
      The producer chooses the partition from a hash of the key. A, C, E and G have one key, and the others the second. Each
      partition is read in order, so A comes before C, and B before D. Between keys there is no such guarantee.
    zh: 生产者根据 key 的哈希值选择分区，A、C、E、G 用一个 key，其余用另一个。分区内按顺序读取，所以 A 在 C 之前，B 在 D 之前。不同 key 之间没有这种保证。
  - at: {view: retried, step: produce, message: 8, dropped: true}
    highlight: [{request: produce, dropped: true, uncounted: true}]
    en: >-
      The network fails. The producer allows five requests in flight (max.in.flight.requests.per.connection), so it has sent G
      without waiting for the acknowledgement of E.
    zh: 网络断了。生产者允许五个在途请求（max.in.flight.requests.per.connection），所以没等 E 的确认就发出了 G。
  - at: {view: retried, step: process, message: 5}
    highlight: [{request: produce, last: 2}, {cell: 5}, {cell: 7}]
    cards: [K11]
    en: The four requests fail together, and the producer retries the last ones first. G gets into the log before E, and H before F.
    zh: 四个请求同时失败，重试时后发的反而排在了前面。结果 G 先于 E 写入日志，H 也先于 F。
  - at: {view: waited, step: send, message: 8}
    highlight: [{host: broker-1}, {row: sent}]
    en: >-
      This producer is idempotent, and broker-1 has crashed. Kafka still hashes over all partitions, so no key moves. F and H wait
      for a new leader. E waits for the dead follower, and G behind it.
    zh: 这个集群的生产者开启了幂等，broker-1 宕机了。Kafka 仍然对全部分区取哈希，所以 key 不会换分区。F 和 H 在等新 leader；E 在等已宕机的 follower，G 排在它后面。
  - at: {view: waited, step: process, message: 8}
    highlight: [{row: processed}]
    decides: true
    en: >-
      After the election they arrive, {waited.6.read} late. One key has got ahead of the other, but each key's messages are in order.
    zh: 选举结束后消息陆续到达，晚了 {waited.6.read}。一个 key 跑到了另一个前面，但每个 key 内部仍然有序。
  - at: {view: moved, step: process, message: 5}
    highlight: [{request: produce, message: 5}, {row: a/orders-0}, {cell: 5, host: broker-b-0}]
    cards: [R24, R38]
    en: >-
      RocketMQ's send() ignores keys, so this application passes a MessageQueueSelector that hashes over the queues in the route.
      The crashed master has left the route. So E goes to broker-b, while A and C, with the same key, lie unread on broker-a.
    zh: RocketMQ 的 send() 不按 key 选队列，所以应用传入了 MessageQueueSelector，对路由中的队列取哈希。宕机的 master 已被移出路由，于是 E 发往 broker-b，同一个 key 的 A 和 C 却还留在 broker-a 上没被消费。
  - at: {view: moved, step: process, message: 3}
    highlight: [{row: processed}]
    en: The master returns, and the consumer gets A and C after E and G. Writes went on, at the price of the order.
    zh: master 恢复后，消费者才收到 A 和 C，排在了 E 和 G 之后。写入没有中断，代价是顺序乱了。

figures:
  - {metric: overtaken, en: Out of order within their key, zh: 同一个 key 内乱序的消息}
verdict:
  en: >-
    Only Kafka's failover kept the order, by making the messages wait. {kafka-retry.overtaken} messages were overtaken in the
    retries, and {rocketmq-failover.overtaken} when their key moved to another queue.
  zh: 只有 Kafka 的故障转移保住了顺序，办法是让消息等待。重试使 {kafka-retry.overtaken} 条消息被后来者超过；key 换了队列，又有 {rocketmq-failover.overtaken} 条被超过。
holds:
  - retried.7.offset < retried.5.offset and retried.8.offset < retried.6.offset
  - waited.7.read < waited.6.read and waited.5.read > 1
  - moved.5.read < 1 and moved.1.read > 5

try:
  text:
    en: Set enable.idempotence=true in the first producer, and keep its five requests in flight. Do the retries still change the order?
    zh: 给第一个生产者设置 enable.idempotence=true，在途请求数仍然是五个。重试还会打乱顺序吗？
  system: kafka-retry
  set: [{key: producer.enable.idempotence, value: "true"}]
  label: {en: "Kafka, idempotent retries", zh: Kafka 重试，开启幂等}
  choices:
    - {en: "Yes: idempotence only removes duplicates", zh: 会，幂等只能去重, if: kafka-retry.overtaken > 0}
    - {en: "No: each key stays in order", zh: 不会，每个 key 都保持有序, if: kafka-retry.overtaken == 0}
  stops:
    - at: {view: retried, step: process, message: 7}
      highlight: [{request: produce, last: 2}, {cell: 5}, {cell: 7}]
      en: The same four requests have failed. This time the producer has retried them in the order of each partition's sequence numbers.
      zh: 同样是这四个请求失败。这一次，生产者按各分区序列号的顺序重试。
  figures:
    - {metric: overtaken, en: Out of order within their key, zh: 同一个 key 内乱序的消息}
  verdict:
    en: The broker accepts a producer's sequence numbers only in order, so idempotence keeps the order with up to five requests in flight.
    zh: broker 只按顺序接受同一个生产者的序列号，所以在途请求不超过五个时，幂等也能保证顺序。
  holds: [retried.5.offset < retried.7.offset, kafka-retry.delivered == 8]

interview:
  en: >-
    Brokers keep order only within a partition or queue, so related messages must go to the same one, and be processed by one
    thread. In Kafka I give them the same key, and use the idempotent producer so that retries keep their order. In RocketMQ a key
    is not enough: I send synchronously with a MessageQueueSelector, and consume with a MessageListenerOrderly. Adding partitions
    moves keys, and so does the failure of a RocketMQ master. An ordered topic, which needs orderMessageEnable on the NameServers,
    rejects those writes instead.
  zh: 消息队列只保证分区或队列内有序，所以相关的消息必须进入同一个分区，并由一个线程处理。Kafka 中给它们相同的 key，再用幂等生产者保证重试不乱序。RocketMQ 只设置 key 是不够的：要用 MessageQueueSelector 同步发送，并用 MessageListenerOrderly 消费。增加分区会改变 key 与分区的对应关系，RocketMQ 的 master 故障也会；顺序 topic（需要 NameServer 开启 orderMessageEnable）则宁可拒绝这些写入。

sources:
  - "Kafka: BuiltInPartitioner.partitionForKey, RecordAccumulator.reenqueue"
  - "RocketMQ: DefaultMQProducerImpl.sendSelectImpl, SelectMessageQueueByHash, ConsumeMessageOrderlyService"
