title: {en: "Duplicates: retries, idempotence and redelivery", zh: 重复消息：重试、幂等与重新投递}
cards: [M03, M16, K10, K87]
scenario: three-duplicates
systems:
  - {name: not-idempotent, label: {en: Without idempotence, zh: 未开启幂等}}
  - {name: idempotent, label: {en: Idempotent producer, zh: 幂等生产者}}
  - {name: consumer-crash, label: {en: "Idempotent, consumer crashes", zh: 幂等生产者，消费者宕机}}
views:
  - {name: twice, system: not-idempotent, shift: 900ms, messages: 3}
  - {name: once, system: idempotent, shift: 900ms, messages: 3}
  - {name: again, system: consumer-crash, shift: 900ms, messages: 5}
opening: {view: again}
introduces: [seq]

intro:
  en: >-
    A Kafka producer sends five orders. In all three clusters the network swallows the acknowledgement of order C, so the
    producer sends it again. In the second and third, the producer is idempotent (enable.idempotence, the default since 3.0).
    In the third, shown here, the consumer also crashes after the fifth order, and restarts.
  zh: Kafka 生产者发送五个订单。在三个集群里，消息 C 的确认都丢在了网络上，于是生产者重发。后两个集群开启了幂等（enable.idempotence，3.0 起默认开启）。在图中的第三个集群里，消费者处理完第五个订单后还会宕机重启。

question:
  en: With an idempotent producer, which messages does the crashed consumer process twice?
  zh: 开启生产者幂等后，宕机重启的消费者会重复处理哪些消息？
choices:
  - {en: None, zh: 一条也不会, if: consumer-crash.duplicates == 0}
  - {en: The one that the producer sent again, zh: 生产者重发的那一条, if: again.3.processed == 2}
  - {en: Those since its last commit, zh: 它上次提交 offset 之后的那些, if: again.3.processed == 1 and again.4.processed == again.5.processed == 2}

stops:
  - at: {view: twice, step: ack, message: 3, dropped: true}
    highlight: [{request: ack, message: 3, dropped: true}, {cell: 3}]
    en: >-
      The broker has stored message C, but its acknowledgement does not arrive. The producer cannot tell whether the request or the
      response was lost.
    zh: broker 已经保存了消息 C，但确认没能送达。生产者分不清丢的是请求还是响应。
  - at: {view: twice, step: process, message: 3, skip: 1}
    highlight: [{request: produce, message: 3}, {cell: 3, host: broker-1}, {row: processed}]
    cards: [K87]
    en: So it retries after a timeout. The broker takes this for a new message and appends C again. The consumer processes it twice.
    zh: 于是它在超时后重试。在 broker 看来这是一条新消息，所以 C 又被写了一遍，消费者也处理了两次。
  - at: {view: once, step: ack, message: 3}
    highlight: [{request: produce, message: 3}, {request: ack, message: 3}, {row: orders-0}]
    cards: [K10]
    en: >-
      An idempotent producer has an ID, and numbers its messages for each partition. The broker has already seen the retry's
      sequence number, so it acknowledges it and appends nothing.
    zh: 幂等生产者有自己的 ID，并按分区给消息编序列号。重试请求的序列号 broker 已经见过，所以只返回确认，不再写入。
  - at: {view: again, step: down, host: consumer-0}
    highlight: [{marker: committed}, {row: processed}]
    en: >-
      Here too the log has each message once. The consumer has processed all five when it crashes. But it commits its offset only
      every 5 s, and the last commit covers only A to C.
    zh: 这个集群的日志里，每条消息同样只有一份。消费者宕机时已经处理完五条，但它每 5 秒才提交一次 offset，上次提交只包含 A 到 C。
  - at: {view: again, step: process, message: 5, skip: 1}
    highlight: [{request: deliver, last: 1}, {marker: committed}, {row: processed}]
    en: It restarts at the committed offset, and processes D and E again. The producer's idempotence has no part in this.
    zh: 重启后，它从已提交的 offset 继续，把 D 和 E 又处理了一遍。这与生产者的幂等毫无关系。

figures:
  - {metric: duplicates, en: Messages processed twice, zh: 被重复处理的消息}
verdict:
  en: >-
    Idempotence kept the retry out of the log, and the consumer still processed {consumer-crash.duplicates} messages twice. Only
    the consumer can recognise those.
  zh: 幂等挡住了重试造成的重复写入，消费者却仍然重复处理了 {consumer-crash.duplicates} 条消息。这种重复只能靠消费者自己识别。
holds:
  - twice.3.stored == twice.3.processed == 2
  - once.3.stored == again.3.stored == again.4.stored == again.5.stored == 1
  - idempotent.duplicates == 0

try:
  text:
    en: >-
      Let the idempotent producer give up after 1.5 s (delivery.timeout.ms), and let the application then call send() again. How
      often is message C in the log?
    zh: 让幂等生产者 1.5 秒后就放弃（delivery.timeout.ms），再由应用重新调用 send()。日志里会有几份消息 C？
  system: idempotent
  set: [{key: producer.delivery.timeout.ms, value: 1500}, {key: producer.resend, value: unknown}]
  label: {en: "Idempotent, application resends", zh: 幂等生产者，应用自行重发}
  choices:
    - {en: "Once: the producer is idempotent", zh: 一份，因为生产者是幂等的, if: once.3.stored == 1}
    - {en: Twice, zh: 两份, if: once.3.stored == 2}
  stops:
    - at: {view: once, step: process, message: 3, skip: 1}
      highlight: [{request: produce, message: 3}, {cell: 3}]
      en: >-
        The first send() has timed out, so the producer starts a new epoch, whose sequence numbers begin at 0. The broker has not seen
        that number in this epoch, and appends message C again.
      zh: 第一次 send() 超时失败，生产者于是启用新的 epoch，序列号从 0 重新开始。broker 在这个 epoch 里没见过该序列号，所以把消息 C 又写了一遍。
  figures:
    - {metric: duplicates, en: Messages processed twice, zh: 被重复处理的消息}
  verdict:
    en: Idempotence covers only the producer's own retries. It does not look at what a message contains.
    zh: 幂等只对生产者内部的重试有效，它并不比较消息的内容。
  holds: [idempotent.duplicates == 1]

interview:
  en: >-
    Duplicates have two sources. A producer retries when an acknowledgement is lost; Kafka's idempotent producer removes those
    with a producer ID and a sequence number for each partition. And a consumer that crashes, or loses its partition, before it
    commits gets the messages again. So I make the consumer idempotent: each message has a business key, which I store under a
    unique constraint in the same database transaction as its effect.
  zh: 重复有两个来源。一是确认丢失后生产者重试，Kafka 的幂等生产者用生产者 ID 加分区内的序列号来去重。二是消费者在提交之前宕机或失去分区，消息会被重新投递。所以消费端必须幂等：给每条消息一个业务唯一键，借助唯一约束，把它和业务数据写在同一个数据库事务里。

sources:
  - "Kafka: ProducerStateEntry.findDuplicateBatch, TransactionManager.maybeResolveSequences, ConsumerCoordinator.maybeAutoCommitOffsetsAsync"
