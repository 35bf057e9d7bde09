title: {en: "Transactions: half messages and commit markers", zh: 事务：半消息与提交标记}
cards: [R11, R59, K31, K32, M21]
scenario: two-transactions
systems:
  - {name: rocketmq, label: {en: RocketMQ's transactional message, zh: RocketMQ 事务消息}}
  - {name: kafka, label: {en: Kafka's transaction, zh: Kafka 事务}}
views:
  - {name: half, system: rocketmq, messages: 2, producer: producer-0, shift: 900ms, hide: [namesrv-1]}
  - {name: marked, system: kafka, messages: 4, for: 30s, requests: [transaction], hide: [controller-1]}
opening: {view: half}

intro:
  en: >-
    A shop saves an order in its database and sends a message about it: both must happen, or neither. RocketMQ's transactional
    messages are made for that. Kafka's transactions solve another problem: writes to several partitions commit or abort together. In each cluster one transaction succeeds, and the producer dies in the second.
  zh: 商城要把订单存入数据库，同时发出一条消息，两件事必须同时成功或同时失败。RocketMQ 的事务消息就是为此设计的。Kafka 的事务解决的是另一个问题：让写入多个分区的消息一起提交或一起中止。在两个集群里，第一个事务都正常完成，生产者在第二个事务中途宕机。

question:
  en: RocketMQ's producer commits in its database, and dies before the broker hears of it. What happens to the message?
  zh: RocketMQ 的生产者提交了数据库事务，还没通知到 broker 就宕机了。这条消息会怎样？
choices:
  - {en: It is delivered at once, zh: 立即投递, if: rocketmq.e2e_max < 1 and half.2.processed == 1}
  - {en: It is delivered late, zh: 延迟一段时间后投递, if: rocketmq.e2e_max > 1 and half.2.processed == 1}
  - {en: It is never delivered, zh: 永远不会投递, if: half.2.processed == 0}

stops:
  - at: {view: half, step: ack, message: 1}
    highlight: [{row: RMQ_SYS_TRANS_HALF_TOPIC}, {request: ack, message: 1}]
    en: >-
      The producer first sends a half message. The broker stores it in a system topic, where no consumer sees it (offset 0 is
      an earlier one of producer-1). Only after this acknowledgement does the application run its database transaction.
    zh: 生产者先发送半消息。broker 把它存入一个系统 topic，消费者看不到（offset 0 是 producer-1 更早发的一条）。收到这个确认之后，应用才执行本地数据库事务。
  - at: {view: half, step: process, message: 1}
    highlight: [{request: transaction, message: 1}, {host: DB}, {row: a/orders-0}]
    en: The database (DB) has committed, and the producer tells the broker. The broker copies message A to its real topic, and the consumer gets it.
    zh: 数据库（DB）提交成功，生产者通知 broker。broker 把消息 A 写入真正的 topic，消费者随即收到。
  - at: {view: half, step: down, host: producer-0}
    highlight: [{request: transaction, message: 2, dropped: true}, {cell: 2}]
    en: >-
      For message B the database commits too, but the producer's commit request never arrives, and the producer dies. The broker has
      a half message, and does not know the outcome.
    zh: 消息 B 的数据库事务也提交了，但生产者的提交请求没能送达，生产者随后宕机。broker 手里只有半消息，不知道事务的结果。
  - at: {view: half, step: process, message: 2}
    highlight: [{request: check-back}, {request: transaction, message: 2, from: producer-1}, {cell: 2, host: DB}, {row: a/orders-0}]
    decides: true
    en: >-
      So the broker stores the half message anew and checks back (transactionCheckInterval: 5 s here, 60 s by default in 4.9). Another
      producer of the group finds the order in the database, and responds with a commit.
    zh: 于是 broker 把半消息重新写入一遍，并发起回查（transactionCheckInterval 这里是 5 秒，4.9 默认 60 秒）。同组的另一个生产者到数据库里查到这个订单，回复提交。
  - at: {view: marked, step: ack, message: 2}
    highlight: [{marker: last-stable}, {cell: 1}, {cell: 2}]
    en: >-
      Kafka appends a transaction's messages to their real partitions at once. But a read_committed consumer reads only up to the
      last stable offset (LSO), where the oldest open transaction begins.
    zh: Kafka 直接把事务中的消息写入各自的分区。但 read_committed 的消费者只能读到 LSO（last stable offset），也就是最早的未完成事务的起点。
  - at: {view: marked, step: process, message: 2}
    highlight: [{request: transaction, from: producer-0, last: 1}, {marker: last-stable}]
    cards: [K31, K32]
    en: The producer commits, and the transaction coordinator writes a commit marker to both partitions. The LSO moves on, and A and B are read.
    zh: 生产者提交事务，事务协调者向两个分区各写入一个提交标记。LSO 随之前移，消费者读到了 A 和 B。
  - at: {view: marked, step: skipped, message: 4}
    highlight: [{cell: 3}, {cell: 4}]
    en: >-
      The producer died after it sent C and D. Kafka does not check back: it aborts the transaction after transaction.timeout.ms (5 s
      here). The messages stay in the log, and the consumer skips them.
    zh: 生产者发出 C 和 D 之后宕机。Kafka 不会回查，而是在 transaction.timeout.ms（这里是 5 秒）之后中止事务。消息仍留在日志里，消费者会跳过它们。

figures:
  - {metric: unprocessed, en: Sent and never processed, zh: 已发出但从未被处理的消息}
  - {metric: e2e_max, en: Longest time from send to consumer, zh: 从发送到被消费的最长耗时}
verdict:
  en: >-
    RocketMQ asked for the outcome, and delivered the message after {half.2.read}. Kafka cannot ask the application, so it aborted
    the open transaction.
  zh: RocketMQ 通过回查得知了结果，在 {half.2.read}后投递了消息。Kafka 无法询问应用，只能中止未完成的事务。
holds:
  - half.1.read < 0.1 and half.2.read > 6
  - marked.1.read > 1 and marked.3.stored == marked.4.stored == 1 and marked.3.processed == marked.4.processed == 0

try:
  text:
    en: Give Kafka's consumer the default, isolation.level=read_uncommitted. What does it do with the aborted messages C and D?
    zh: 把 Kafka 消费者改回默认的 isolation.level=read_uncommitted。它会怎样对待被中止的消息 C 和 D？
  system: kafka
  set: [{key: consumer.isolation.level, value: read_uncommitted}]
  choices:
    - {en: "It never gets them: the broker removes them", zh: 收不到，broker 会删除它们, if: marked.3.processed == 0}
    - {en: It processes them, zh: 照常处理, if: marked.3.processed == marked.4.processed == 1}
  stops:
    - at: {view: marked, step: process, message: 4}
      highlight: [{marker: last-stable}, {row: processed}]
      en: This consumer ignores the LSO. It processes C and D while their transaction is still open.
      zh: 这个消费者不理会 LSO。事务还没结束，它就处理了 C 和 D。
    - at: {view: marked, step: marker, skip: 1}
      highlight: [{cell: 3}, {cell: 4}]
      en: The transaction is aborted, but that cannot undo what the consumer has done.
      zh: 事务最终被中止，但消费者已经做过的事无法撤销。
  figures:
    - {metric: unprocessed, en: Sent and never processed, zh: 已发出但从未被处理的消息}
  verdict:
    en: A Kafka transaction protects only consumers that set read_committed.
    zh: Kafka 的事务只对设置了 read_committed 的消费者起作用。
  holds: [marked.3.processed == 1, kafka.acked == 2]

interview:
  en: >-
    RocketMQ ties a message to a local transaction: it stores a half message, the application commits or rolls back and reports
    that, and if no report comes, the broker checks back. The consumer's side is not part of it, and relies on retries. Kafka's
    transaction makes writes to several partitions, and consumer offsets, atomic: a coordinator writes markers, and
    read_committed consumers read up to the LSO. It does not include a database; for that I use an outbox table.
  zh: RocketMQ 把消息与本地事务绑定：先存半消息，应用提交或回滚后上报结果，没有上报就由 broker 回查。消费端不在事务之内，要靠重试。Kafka 的事务保证多个分区的写入以及消费位移的原子性：协调者写入标记，read_committed 的消费者只读到 LSO。它管不到数据库，这种场景我会用本地消息表（outbox）。

sources:
  - "RocketMQ: TransactionalMessageServiceImpl.check, EndTransactionProcessor"
  - "Kafka: TransactionCoordinator.abortTimedOutTransactions, CompletedFetch.isBatchAborted"
