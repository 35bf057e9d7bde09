title: {en: "CommitLog and ConsumeQueue, beside Kafka's logs", zh: CommitLog、ConsumeQueue 与 Kafka 的分区日志}
cards: [R15, R63, R64, R33, R47]
scenario: commitlog-or-partitions
systems:
  - {name: kafka, label: {en: Kafka with one broker, zh: 单个 broker 的 Kafka}}
  - {name: rocketmq, label: {en: RocketMQ with one broker, zh: 单个 broker 的 RocketMQ}}
views:
  - {name: partitions, system: kafka, messages: 6, hide: [controller-1]}
  - {name: queues, system: rocketmq, messages: 6, commit-log: true, hide: [namesrv-1]}
opening: {view: partitions}

intro:
  en: >-
    One broker has two topics: "orders" with two partitions, or queues in RocketMQ's words, and "payments" with one. The same six
    messages go to a Kafka broker and to a RocketMQ broker. To clients the two look alike, but they lay the messages out
    differently on disk.
  zh: 一个 broker 上有两个 topic：orders 有两个分区（RocketMQ 叫队列），payments 有一个。同样的六条消息分别发给一个 Kafka broker 和一个 RocketMQ broker。在客户端看来两者很像，但它们在磁盘上的存放方式不同。

question:
  en: To how many logs does RocketMQ append the bodies of these messages?
  zh: RocketMQ 会把这些消息的内容追加到几份日志里？
choices:
  - {en: One for all, zh: 一份，全部写在一起, if: rocketmq.logs == 1}
  - {en: "Two: one for each topic", zh: 两份，每个 topic 一份, if: rocketmq.logs == 2}
  - {en: "Three: one for each queue", zh: 三份，每个队列一份, if: rocketmq.logs == 3}

stops:
  - at: {view: partitions, step: last}
    highlight: [{row: orders-0}, {row: orders-1}, {row: payments-0}]
    en: >-
      Kafka has a log for each partition, {kafka.logs} here, and each holds the messages themselves. A consumer reads one from start
      to end. With thousands of partitions, the broker writes to thousands of files.
    zh: Kafka 的每个分区各有一份日志，这里共 {kafka.logs} 份，消息本身就存在里面，消费者顺着读即可。如果有上千个分区，broker 就要同时写上千个文件。
  - at: {view: queues, step: produce, message: 3}
    highlight: [{row: CommitLog}]
    en: RocketMQ appends every message to the CommitLog, in the order of arrival, whatever its topic and queue.
    zh: RocketMQ 不管消息属于哪个 topic、哪个队列，都按到达顺序追加到 CommitLog。
  - at: {view: queues, step: index, message: 3}
    highlight: [{cell: 3, host: broker-a-0}]
    en: >-
      A background thread follows the CommitLog, and adds an entry to the ConsumeQueue of the message's queue. It has just 20 bytes:
      the message's position in the CommitLog, its size, and a hash of its tag.
    zh: 后台线程顺着 CommitLog，为每条消息在所属队列的 ConsumeQueue 中追加一项。每项只有 20 字节：消息在 CommitLog 中的位置、长度和 tag 的哈希值。
  - at: {view: queues, step: deliver, message: 6}
    highlight: [{row: a/payments-0}, {cell: 3, row: CommitLog}, {cell: 6, row: CommitLog}]
    en: >-
      A consumer's offset counts the entries of a ConsumeQueue. For each entry the broker reads the message from the CommitLog, where
      those of one queue are scattered. Reads therefore rely on the page cache.
    zh: 消费者的 offset 就是 ConsumeQueue 中的序号。broker 先读索引项，再到 CommitLog 里取消息。同一个队列的消息在 CommitLog 中是分散的，所以读取很依赖页缓存。

figures:
  - {metric: logs, en: Logs that hold messages, zh: 存放消息内容的日志数}
  - {metric: queues, en: Partitions or queues, zh: 分区或队列数}
verdict:
  en: >-
    RocketMQ wrote all messages to one CommitLog, and indexed them in {rocketmq.queues} ConsumeQueues. Kafka wrote them to
    {kafka.logs} logs.
  zh: RocketMQ 把所有消息写入同一份 CommitLog，再用 {rocketmq.queues} 份 ConsumeQueue 做索引。Kafka 则写了 {kafka.logs} 份日志。
holds:
  - kafka.logs == kafka.queues == rocketmq.queues == 3

try:
  text:
    en: Give RocketMQ's topic "orders" three queues instead of two. What does the broker add?
    zh: 把 RocketMQ 的 orders 从两个队列改成三个。broker 上会多出什么？
  system: rocketmq
  set: [{key: "streams[0].partitions", value: 3}]
  choices:
    - {en: A ConsumeQueue, zh: 一份 ConsumeQueue, if: rocketmq.queues == 4 and rocketmq.logs == 1}
    - {en: A ConsumeQueue and a second CommitLog, zh: 一份 ConsumeQueue，外加一份 CommitLog, if: rocketmq.logs > 1}
    - {en: Nothing, zh: 什么都不多, if: rocketmq.queues == 3}
  stops:
    - at: {view: queues, step: deliver, message: 6}
      highlight: [{row: a/orders-2}, {row: CommitLog}]
      en: There are now {rocketmq.queues} ConsumeQueues. The CommitLog has the same messages, in the same order.
      zh: 现在有 {rocketmq.queues} 份 ConsumeQueue。CommitLog 里还是那些消息，顺序也没变。
  figures:
    - {metric: queues, en: Partitions or queues, zh: 分区或队列数}
    - {metric: logs, en: Logs that hold messages, zh: 存放消息内容的日志数}
  verdict:
    en: A queue costs only a small index. However many there are, RocketMQ writes the messages sequentially to one log.
    zh: 多一个队列只是多一份很小的索引。不管有多少队列，RocketMQ 都只向一份日志顺序写入消息。
  holds: [rocketmq.queues == 4]

interview:
  en: >-
    RocketMQ appends the messages of all topics to one CommitLog, in files of 1 GiB. From it, a thread builds a ConsumeQueue for
    each queue, with entries of 20 bytes, and an IndexFile for lookups by key. Both can be rebuilt, so only the CommitLog has to
    be replicated or, with synchronous flush, flushed before an acknowledgement. Writes stay sequential with many queues, but reads are scattered. Kafka
    has a log for each partition: reads are sequential, and writes scatter as partitions multiply.
  zh: RocketMQ 把所有 topic 的消息追加到同一份 CommitLog，每个文件 1 GiB。后台线程据此为每个队列构建 ConsumeQueue（每项 20 字节），并构建按 key 查询用的 IndexFile。两者都可以重建，所以同步刷盘和主从复制只需针对 CommitLog。队列再多，写入也是顺序的，但读取是分散的。Kafka 每个分区一份日志，读取是顺序的，分区一多，写入就变得分散。

sources:
  - "RocketMQ: CommitLog.asyncPutMessage, ReputMessageService, ConsumeQueue, IndexService"
  - "Kafka: UnifiedLog"
