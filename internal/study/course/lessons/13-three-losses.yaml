title: {en: Where a message can be lost, zh: 消息会在哪里丢失}
cards: [M01, M47, M34, K29, K104]
scenario: three-losses
systems:
  - {name: acks-0, label: {en: Producer with acks=0, zh: 生产者不等确认（acks=0）}}
  - {name: acks-1, label: {en: Leader only (acks=1), zh: 只等 leader（acks=1）}}
  - {name: commit-first, label: {en: Consumer that commits first, zh: 先提交再处理的消费者}}
views:
  - {name: sending, system: acks-0, messages: 6}
  - {name: storing, system: acks-1, messages: 6, for: 25s, hide: [controller-1]}
  - {name: reading, system: commit-first, messages: 6}
opening: {view: storing, step: down, host: broker-1}

intro:
  en: >-
    A message changes hands three times: from producer to leader, from leader to follower, and from broker to consumer. Three Kafka
    clusters each take a shortcut at one of them: acks=0, acks=1, and a consumer that commits first. This is the second. Its leader
    acknowledges two messages that the follower lacks, and crashes.
  zh: 一条消息要经过三次交接：从生产者到 leader，从 leader 到 follower，从 broker 到消费者。三个 Kafka 集群各在一个环节上图省事：acks=0、acks=1、消费者先提交再处理。图中是第二个：leader 确认了两条 follower 还没有的消息，随后宕机。

question:
  en: The old leader restarts with those two messages on its disk. What happens to them?
  zh: 旧 leader 重启时，这两条消息还在它的磁盘上。它们会怎样？
choices:
  - {en: The old leader deletes them, zh: 被旧 leader 删除, if: acks-1.lost == 2 and acks-1.truncated == 2}
  - {en: They reach the consumer late, zh: 晚一些到达消费者, if: acks-1.delivered == 6 and acks-1.duplicates == 0}
  - {en: They reach the consumer twice, zh: 被消费两次, if: acks-1.duplicates > 0}

stops:
  - at: {view: sending, step: produce, message: 4, dropped: true}
    highlight: [{request: produce, dropped: true, uncounted: true}, {row: sent}]
    cards: [K104]
    en: >-
      The producer. With acks=0 a send succeeds as soon as it is written to the socket. The network has failed, so messages C and D
      are stuck, but the producer counts them as sent.
    zh: 先看生产者。acks=0 时，消息写入 socket 就算发送成功。此时网络已经断开，消息 C 和 D 卡在半路，生产者却认为它们已经发出。
  - at: {view: sending, step: last}
    highlight: [{cell: 3}, {cell: 4}, {row: orders-0}]
    en: The connection is reset, and the producer carries on with E and F. It expects no response, so it never retries C and D.
    zh: 连接被重置后，生产者继续发送 E 和 F。它本来就不等响应，所以也不会重试 C 和 D。
  - at: {view: storing, step: ack, message: 4}
    highlight: [{request: ack, message: 4}, {cell: 3, host: broker-1}, {cell: 4, host: broker-1}, {marker: high-watermark}]
    en: >-
      The broker. With acks=1 the leader acknowledges what it has appended. The follower is cut off, so C and D exist only on
      broker-1, above the high watermark.
    zh: 再看 broker。acks=1 时，leader 写入日志就确认。follower 已经断开，所以 C 和 D 只存在于 broker-1 上，位于高水位之后。
  - at: {view: storing, step: process, message: 6}
    highlight: [{cell: 5, host: broker-2}, {cell: 3, host: broker-1}]
    en: >-
      broker-1 has crashed, and broker-2, still in the ISR, has become the leader. It appends E at offset {storing.5.offset}, where
      broker-1 has message C.
    zh: broker-1 宕机，仍在 ISR 中的 broker-2 成为 leader。它把 E 写在 offset {storing.5.offset}，而 broker-1 在这个位置上存的是消息 C。
  - at: {view: storing, step: remove, host: broker-1}
    highlight: [{row: orders-0, host: broker-1}]
    decides: true
    en: >-
      broker-1 returns as a follower, and a follower's log must match the leader's. It truncates its log, which deletes the only
      copies of C and D.
    zh: broker-1 以 follower 的身份回来，它的日志必须与 leader 一致。于是它截断日志，C 和 D 仅存的副本就此删除。
  - at: {view: reading, step: down, host: consumer-0}
    highlight: [{marker: committed}, {row: processed}]
    cards: [K29]
    en: >-
      The consumer. Its library has fetched all six messages, and poll() returns the first four (max.poll.records). It commits
      those before processing them, and crashes after two.
    zh: 最后看消费者。客户端拉到了全部六条消息，poll() 先返回四条（max.poll.records）。它还没处理就提交了这四条的 offset，结果只处理完两条就宕机了。
  - at: {view: reading, step: last}
    highlight: [{cell: 3, host: broker-1}, {cell: 4, host: broker-1}, {row: processed}]
    en: After its restart it resumed at the offset that it had committed, with E. Messages C and D are still in the log, but its group never reads them.
    zh: 重启后，它从已提交的 offset 继续，也就是从 E 开始。C 和 D 还在日志里，但这个消费者组再也不会读到它们。

figures:
  - {metric: unprocessed, en: Sent and never processed, zh: 已发出但从未被处理的消息}
verdict:
  en: >-
    The old leader truncated {acks-1.truncated} acknowledged messages. In all three clusters one side let go of a message before
    the next had it safely, and no send reported an error.
  zh: 旧 leader 截断了 {acks-1.truncated} 条已确认的消息。三个集群都是上一环节在下一环节稳妥接手之前就放了手，而且没有任何一次发送报错。
holds:
  - acks-0.acked == acks-1.acked == commit-first.acked == 6
  - sending.3.stored == sending.4.stored == 0 and sending.lost == 2
  - storing.3.offset == storing.5.offset and storing.3.stored == storing.4.stored == 0
  - reading.3.stored == reading.4.stored == 1 and reading.3.processed == reading.4.processed == 0

try:
  text:
    en: Give the second cluster acks=all. The follower is still cut off, and the leader still crashes. What happens to C and D?
    zh: 把第二个集群改成 acks=all。follower 照样断开，leader 照样宕机。C 和 D 会怎样？
  system: acks-1
  set: [{key: producer.acks, value: all}]
  label: {en: Whole ISR (acks=all), zh: 等整个 ISR（acks=all）}
  choices:
    - {en: They are lost as before, zh: 照样丢失, if: acks-1.lost > 0}
    - {en: Their sends fail with an error, zh: 发送失败并报错, if: acks-1.failed_sends > 0}
    - {en: They reach the consumer late, zh: 晚一些到达消费者, if: acks-1.delivered == 6}
  stops:
    - at: {view: storing, step: down, host: broker-1}
      highlight: [{row: sent}, {host: broker-1}]
      en: >-
        Message C waits for the follower, and D behind it: a broker handles one request of a connection at a time. The leader
        crashes with neither acknowledged, so the producer still holds both.
      zh: 消息 C 在等 follower，D 排在它后面，因为 broker 对同一个连接一次只处理一个请求。leader 宕机时两条都还没确认，所以它们仍在生产者手里。
    - at: {view: storing, step: process, message: 4}
      highlight: [{cell: 3}, {cell: 4}]
      en: The producer has sent them again, to the new leader, and the consumer gets both.
      zh: 生产者把它们重新发给新 leader，消费者两条都收到了。
  figures:
    - {metric: unprocessed, en: Sent and never processed, zh: 已发出但从未被处理的消息}
  verdict:
    en: Nothing is lost. The trade-off is that the producer waited {storing.3.acked} for the acknowledgement of message C.
    zh: 没有丢消息。代价是消息 C 的确认让生产者等了 {storing.3.acked}。
  holds: [acks-1.lost == 0, storing.3.acked > 1]

interview:
  en: >-
    I check three places. The producer must wait for the acknowledgement, retry, and handle a send that fails in the end. The
    broker must replicate before it acknowledges: in Kafka, acks=all with three replicas, min.insync.replicas=2 and no unclean
    election. The consumer must commit only after it has processed a message. That gives at-least-once delivery, so the consumer
    must also cope with duplicates.
  zh: 我会检查三个环节。生产者要等待确认、失败重试，并处理最终失败的发送。broker 要先复制再确认，在 Kafka 中就是 acks=all、三副本、min.insync.replicas=2，并禁止 unclean 选举。消费者要处理完再提交 offset。这样得到的是“至少一次”，所以消费者还必须能应对重复。

sources:
  - "Kafka: Sender.handleProduceResponse, AbstractFetcherThread.truncateOnFetchResponse, KafkaConsumer"
