title: {en: The three side by side, zh: 三种消息队列的对比}
cards: [M02, M10, M81, R02]
scenario: side-by-side
systems:
  - {name: kafka, label: {en: "Kafka, acks=all", zh: Kafka 等整个 ISR}}
  - {name: rocketmq, label: {en: "RocketMQ, asynchronous master", zh: RocketMQ 异步复制}}
  - {name: rabbitmq, label: {en: "RabbitMQ, quorum queue", zh: RabbitMQ 仲裁队列}}
views:
  - {name: retried, system: kafka, from: {load: steady}, messages: 1, then: {from: {event: fault-start}, shift: 100ms, messages: 2}}
  - {name: elected, system: rabbitmq, from: {event: fault-start}, shift: -1ms, messages: 0, for: 1s, requests: [vote]}
  - {name: lost, system: rocketmq, first: lost, messages: 4}

intro:
  en: >-
    Each system keeps three replicas of one partition or queue, and its producer sends as fast as it can. Links carry only 2
    MB/s, so this compares ways to replicate, not the products' top speeds. Then the server that takes the writes crashes for
    good, and the load becomes light.
  zh: 每个系统都为一个分区或队列保存三个副本，生产者全速发送。链路带宽只有 2 MB/s，所以比较的是复制方式，而不是产品的性能上限。随后，负责写入的服务器永久宕机，负载也转为低速。

question:
  en: One of the three loses acknowledged messages. Which?
  zh: 三者之中有一个会丢失已确认的消息，是哪一个？
choices:
  - {en: Kafka with acks=all, zh: acks=all 的 Kafka, if: kafka.lost > 0}
  - {en: RocketMQ with an asynchronous master, zh: 异步复制的 RocketMQ, if: rocketmq.lost > 0}
  - {en: RabbitMQ with a quorum queue, zh: 使用仲裁队列的 RabbitMQ, if: rabbitmq.lost > 0}

stops:
  - at: {view: retried, step: deliver}
    highlight: [{request: replicate}, {request: deliver}]
    en: >-
      Kafka acknowledges {kafka.steady.throughput}. It replicates first, and the leader's link is full with three copies: two for
      followers, one for the consumer.
    zh: Kafka 的吞吐量是{kafka.steady.throughput}。它先复制再确认，leader 的带宽被三份数据占满：两份给 follower，一份给消费者。
  - at: {view: retried, step: ack, message: 3}
    highlight: [{request: produce, last: 1, uncounted: true}, {request: ack, last: 1, uncounted: true}, {row: sent}]
    cards: [M02]
    en: >-
      The leader crashes. Kafka waits for its session to expire, and elects a leader from the ISR. Writes resume after {kafka.write_outage}.
      The producer has kept retrying, so no send fails.
    zh: leader 宕机。Kafka 要等它的会话过期，再从 ISR 中选出 leader，写入在 {kafka.write_outage}后恢复。生产者一直在重试，所以没有发送失败。
  - at: {view: elected, step: role}
    highlight: [{request: vote, last: 2}]
    en: >-
      RabbitMQ also replicates first, and reaches {rabbitmq.steady.throughput}. When its leader crashes, the others see the
      connections close, and elect a new one after {since-fault}. A silent failure, as in lesson 11, takes seconds to detect.
    zh: RabbitMQ 也是先复制再确认，吞吐量是{rabbitmq.steady.throughput}。leader 宕机时，其他节点发现连接断开，{since-fault}后就选出新 leader。像第 11 课那样悄无声息的故障，则要几秒才能发现。
  - at: {system: rocketmq, load: steady}
    highlight: [{figure: throughput}, {host: broker-a-1}, {host: broker-a-2}]
    en: >-
      Before the crash, RocketMQ acknowledges {rocketmq.steady.throughput} over the same link. Its master does not wait for the
      slaves, and at this load they fall further and further behind.
    zh: 回到宕机之前：同样的带宽，RocketMQ 却达到{rocketmq.steady.throughput}。因为 master 不等 slave，而在这样的负载下，slave 落后得越来越多。
  - at: {view: lost, step: lost}
    highlight: [{row: sent}, {row: a/orders-0, host: broker-a-0}]
    decides: true
    en: >-
      The master crashes, and {rocketmq.lost} acknowledged messages existed only there. The number is so large because of the
      overload: it is the slaves' lag.
    zh: master 宕机，有 {rocketmq.lost} 条已确认的消息只存在于它上面。数量这么大是因为过载：slave 落后越多，丢得越多。
  - at: {system: rocketmq, load: end}
    highlight: [{figure: counters}]
    en: >-
      RocketMQ still takes no writes when the run ends. It would need a second broker group, or a mode that switches masters
      (lesson 8).
    zh: 直到运行结束，RocketMQ 仍然无法写入。它需要第二个 broker 组，或者能自动切换 master 的模式（见第 8 课）。

figures:
  - {metric: lost, en: Acknowledged messages lost, zh: 丢失的已确认消息}
  - {metric: steady.throughput, en: Throughput before the crash, zh: 宕机前的吞吐量}
  - {metric: write_outage, en: Writes down within the run, zh: 运行期间的写入中断}
verdict:
  en: >-
    RocketMQ was the fastest and lost {rocketmq.lost} messages, for the same reason: it acknowledged before it replicated.
  zh: RocketMQ 最快，也丢了 {rocketmq.lost} 条消息，两者原因相同：它先确认，后复制。
holds:
  - 2 * kafka.steady.throughput < rocketmq.steady.throughput and 2 * rabbitmq.steady.throughput < rocketmq.steady.throughput
  - 135 < kafka.steady.throughput < 170 and 135 < rabbitmq.steady.throughput < 170
  - kafka.saturated.broker-1.network-out > 90 and rabbitmq.saturated.n1.network-out > 90
  - rabbitmq.write_outage < 1 < kafka.write_outage < 31 < rocketmq.write_outage
  - kafka.failed_sends == 0 and rocketmq.lost > 1000

try:
  text:
    en: >-
      Make RocketMQ's master wait for a slave before it acknowledges. In 5.x that takes both SYNC_MASTER and inSyncReplicas=2.
      What is left of its lead?
    zh: 让 RocketMQ 的 master 等一个 slave 复制完再确认，在 5.x 中需要同时设置 SYNC_MASTER 和 inSyncReplicas=2。它的速度优势还剩多少？
  system: rocketmq
  set: [{key: broker.brokerRole, value: SYNC_MASTER}, {key: broker.inSyncReplicas, value: 2}]
  label: {en: "RocketMQ, synchronous master", zh: RocketMQ 同步复制}
  choices:
    - {en: It is still twice as fast, zh: 仍然快一倍以上, if: rocketmq.steady.throughput > 2 * kafka.steady.throughput}
    - en: "Nothing: it is as fast as the others"
      zh: 优势消失，和另外两个一样快
      if: 0.85 * kafka.steady.throughput < rocketmq.steady.throughput < 1.15 * kafka.steady.throughput
    - {en: It is now much slower, zh: 反而慢得多, if: rocketmq.steady.throughput < 0.5 * kafka.steady.throughput}
  stops:
    - at: {system: rocketmq, load: steady}
      en: >-
        The master now returns SEND_OK only for what a slave has received. Its link carries three copies of each message, like those of the
        other two leaders.
      zh: 现在 master 只对 slave 已收到的消息返回 SEND_OK。和另外两个 leader 一样，它的链路要为每条消息发送三份数据。
    - at: {system: rocketmq, event: process-died}
      en: The master crashes, and every message that it has acknowledged is on a slave.
      zh: master 宕机，它确认过的每条消息都已经在 slave 上。
  figures:
    - {metric: steady.throughput, en: Throughput before the crash, zh: 宕机前的吞吐量}
    - {metric: lost, en: Acknowledged messages lost, zh: 丢失的已确认消息}
  verdict:
    en: >-
      It now loses nothing and reaches {rocketmq.steady.throughput}, much like the other two. The difference was the setting, not
      the product. With bandwidth to spare, the setting slows waiting senders, but hardly many pipelined ones.
    zh: 消息不再丢失，吞吐量变成{rocketmq.steady.throughput}，与另外两个相当。差别来自配置，而不是产品。带宽充足时，同步复制会拖慢逐条等待的发送，对大量并发发送的吞吐影响很小。
  holds: [rocketmq.lost == 0, 135 < rocketmq.steady.throughput < 170]

interview:
  en: >-
    I ask three things of any broker. When does it acknowledge? To survive the loss of a server it must replicate first:
    acks=all with min.insync.replicas=2, SYNC_MASTER (in 5.x, with inSyncReplicas=2) with a producer that checks for SEND_OK, or a quorum queue with confirms. Who replaces a dead leader? Kafka and
    quorum queues elect one; RocketMQ needs a controller, or the deprecated DLedger mode.
    How do writes scale? By more partitions or queues, not by more replicas. Then I choose by features: Kafka for streams and replay, RocketMQ for transactional and delayed messages,
    RabbitMQ for flexible routing.
  zh: 对任何消息队列，我都问三个问题。第一，什么时候确认？想在损失一台服务器时不丢消息，就要先复制再确认，即 acks=all 加 min.insync.replicas=2、SYNC_MASTER（5.x 还需 inSyncReplicas=2）且生产者检查 SEND_OK，或仲裁队列加发布确认。第二，主节点宕机谁来接替？Kafka 和仲裁队列会自动选主，RocketMQ 需要 Controller 模式（或已废弃的 DLedger 模式）。第三，写入怎么扩展？靠增加分区或队列，而不是增加副本。最后按功能选型：流处理和回放选 Kafka，事务消息和延迟消息选 RocketMQ，灵活路由选 RabbitMQ。

sources:
  - "Kafka: Partition.checkEnoughReplicasReachOffset"
  - "RocketMQ 5: CommitLog.handleHA"
  - "Ra: ra_server:evaluate_quorum"
