title: {en: Consumer groups and partitions, zh: 消费者组与分区}
cards: [K18, K15, K28, K92, M09, M58]
scenario: consumer-group
systems:
  - {name: one, label: {en: One consumer, zh: 一个消费者}}
  - {name: two, label: {en: Two consumers, zh: 两个消费者}}
  - {name: three, label: {en: Three consumers, zh: 三个消费者}}
views:
  - {name: crash, system: three, from: {event: process-died}, shift: -300ms, consumed: true, messages: 6, requests: [group]}
introduces: [committed]

intro:
  en: >-
    A topic with two partitions receives 30 orders a second, but a consumer can process only 10. Consumers that share the work
    form a consumer group. Compare groups of one, two and three.
  zh: 一个有两个分区的 topic 每秒收到 30 个订单，而一个消费者每秒只能处理 10 个。共同分担这些消息的消费者组成一个消费者组。我们比较一个、两个和三个成员的组。

question:
  en: How many orders a second do three consumers process?
  zh: 三个消费者每秒能处理多少个订单？
choices:
  - {en: "10, as one does", zh: 10 个，和一个消费者一样, if: 9 < three.steady.delivered_rate < 11}
  - {en: "20, as two do", zh: 20 个，和两个消费者一样, if: 19 < three.steady.delivered_rate < 21}
  - {en: All 30, zh: 30 个，全部处理完, if: three.steady.delivered_rate > 29}

stops:
  - at: {system: one, timeline: impaired}
    highlight: [{host: consumer-0}, {figure: counters}]
    en: >-
      A single consumer reads both partitions and manages {one.steady.delivered_rate}. The rest waits in the log. This backlog is
      the group's lag.
    zh: 唯一的消费者要读两个分区，速度只有{one.steady.delivered_rate}。其余消息留在日志里等待，这部分积压就是消费者组的 lag。
  - at: {system: two, timeline: impaired}
    highlight: [{host: consumer-0}, {host: consumer-1}, {figure: deciding}]
    en: Two consumers get one partition each, and together manage {two.steady.delivered_rate}. The lag grows more slowly.
    zh: 两个消费者各分到一个分区，合计{two.steady.delivered_rate}，积压增长得慢了一些。
  - at: {view: crash, step: process, message: 6}
    highlight: [{fact: reads}]
    decides: true
    en: The third consumer gets nothing. Within a group a partition has only one reader, which keeps its messages in order.
    zh: 第三个消费者什么也没分到。同一个组内，一个分区只由一个消费者读取，分区内的顺序正是这样保证的。
  - at: {view: crash, step: down}
    highlight: [{host: consumer-0}, {row: orders-0}]
    en: >-
      Now consumer-0 crashes. Its partition stays unread until the broker misses its heartbeats (session.timeout.ms: 10 s here, 45
      s by default).
    zh: 现在 consumer-0 宕机。在 broker 发现心跳超时之前，它的分区无人读取（session.timeout.ms 这里是 10 秒，默认 45 秒）。
  - at: {view: crash, step: fact, host: consumer-2}
    highlight: [{request: group, from: broker-1, last: 2, uncounted: true}, {fact: reads, host: consumer-1}, {fact: reads, host: consumer-2}]
    cards: [K15]
    en: >-
      After {since-fault} the group has shared out the partitions again. This is a rebalance. By default every member first gives
      up its partitions, so the whole group pauses. The idle consumer now has work.
    zh: 宕机 {since-fault}后，消费者组重新分配了分区，这就是重平衡（rebalance）。默认情况下，所有成员要先交出自己的分区，所以整个组都会暂停一下。原本空闲的消费者也分到了分区。
  - at: {view: crash, step: process, message: 5, skip: 1}
    highlight: [{marker: committed, row: orders-0}, {request: deliver, message: 5, last: 1}, {row: processed, host: consumer-1}]
    cards: [K92]
    en: >-
      Reading resumed at the offset that consumer-0 had last committed, that is, saved on the broker. It had processed
      {three.duplicates} more messages since, among them A, C and E, and these are processed twice.
    zh: 接手的消费者从 consumer-0 最后提交（即保存到 broker）的 offset 继续读。consumer-0 在那之后又处理过 {three.duplicates} 条消息（包括 A、C 和 E），它们都会被重复消费。

figures:
  - {metric: steady.delivered_rate, en: Processed while all are up, zh: 无故障时的消费速度}
verdict:
  en: >-
    Three consumers process {three.steady.delivered_rate}, no more than two. Two partitions keep at most two members of a group
    busy.
  zh: 三个消费者的速度是{three.steady.delivered_rate}，和两个一样。两个分区最多只能让组内两个成员同时工作。
holds:
  - 1.9 * one.steady.delivered_rate < two.steady.delivered_rate
  - 0.98 * two.steady.delivered_rate < three.steady.delivered_rate < 1.02 * two.steady.delivered_rate
  - three.duplicates > 1

try:
  text:
    en: Give the three consumers a topic with three partitions. Do they keep up?
    zh: 把三个消费者的 topic 改成三个分区。它们能跟上吗？
  system: three
  set: [{key: "streams[0].partitions", value: 3}]
  choices:
    - {en: "Yes, they process all 30 a second", zh: 能，每秒 30 个全部处理完, if: three.steady.delivered_rate > 29}
    - {en: "No, still only 20", zh: 不能，仍然只有 20 个, if: three.steady.delivered_rate < 21}
  stops:
    - at: {system: three, load: steady}
      en: Each consumer now reads one partition, so none is idle, and the lag does not grow.
      zh: 现在每个消费者各读一个分区，没有谁空闲，积压也不再增长。
  figures:
    - {metric: steady.delivered_rate, en: Processed while all are up, zh: 无故障时的消费速度}
  verdict:
    en: With a partition each, the three consumers process {three.steady.delivered_rate}.
    zh: 每个消费者各有一个分区，消费速度达到{three.steady.delivered_rate}。
  holds: [three.steady.delivered_rate > 29]

interview:
  en: >-
    Every group gets all messages of a topic, and within a group each partition belongs to one consumer. So the number of
    partitions limits parallelism, and extra consumers are idle. When a member joins or leaves, the group rebalances and
    continues from the committed offsets. That can repeat messages, so consumers should be idempotent.
  zh: 每个消费者组都能收到 topic 的全部消息；在组内，每个分区只属于一个消费者。所以分区数就是并行度的上限，多出来的消费者只能空闲。成员加入或离开会触发重平衡，之后从已提交的 offset 继续消费。这可能造成重复，所以消费逻辑要做到幂等。

sources:
  - "Kafka: RangeAssignor, ConsumerCoordinator.onJoinPrepare, ConsumerConfig"
