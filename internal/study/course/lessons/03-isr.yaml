title: {en: "The ISR, the high watermark and acks", zh: ISR、高水位与 acks}
cards: [K01, K02, K06, K08, K14, K103]
scenario: high-watermark
systems:
  - {name: kafka-acks1, label: {en: Leader only (acks=1), zh: 只等 leader（acks=1）}}
  - {name: kafka-acks-all, label: {en: Whole ISR (acks=all), zh: 等整个 ISR（acks=all）}}
views:
  - {name: stalled, system: kafka-acks1, from: {event: fault-start}, shift: -15ms, messages: 6, requests: [isr], hide: [zk-1, zk-2, zk-3]}
  - {name: waiting, system: kafka-acks-all, from: {event: fault-start}, shift: -15ms, messages: 3, for: 35s, requests: [isr], hide: [zk-1, zk-2, zk-3]}
opening: {view: stalled}
introduces: [ISR, high-watermark, acks]

intro:
  en: >-
    A partition has a leader and two followers. The replicas that keep up, the leader included, are the in-sync replicas, or ISR. In
    the first cluster a producer waits for the leader alone (acks=1), and in the second for the whole ISR (acks=all). One follower
    is about to lose its link to the leader.
  zh: 一个分区有一个 leader 和两个 follower。跟得上进度的副本（包括 leader）组成同步副本集合，即 ISR。第一个集群的生产者只等 leader（acks=1），第二个要等整个 ISR（acks=all）。接下来，一个 follower 与 leader 之间的网络会断开。

question:
  en: With acks=1, who has to wait when one follower is cut off?
  zh: acks=1 时，一个 follower 断开后，谁会被卡住？
choices:
  - {en: The consumer, zh: 消费者, if: kafka-acks1.read_outage > 0 and kafka-acks1.write_outage == 0}
  - {en: The producers, zh: 生产者, if: kafka-acks1.write_outage > 0}
  - {en: Neither, zh: 都不会, if: kafka-acks1.read_outage == 0 and kafka-acks1.write_outage == 0}

stops:
  - at: {view: stalled, step: produce, message: 2}
    highlight: [{marker: high-watermark}, {fact: ISR}]
    en: >-
      All three replicas are in the ISR. The offset that all have reached is the high watermark. Messages below it, like A, are
      committed, and consumers see only those. Followers learn of it with the next response.
    zh: 三个副本都在 ISR 中，它们都已复制到的位置叫高水位（HW）。高水位之前的消息（如 A）才算已提交，消费者只能读到这些。follower 要到下一次响应才得知。
  - at: {view: stalled, step: ack, message: 6}
    highlight:
      - {marker: high-watermark}
      - {request: replicate, dropped: true, uncounted: true}
      - {request: ack, message: 6, uncounted: true}
      - {row: processed}
    decides: true
    en: >-
      broker-2 is cut off, but is still in the ISR, so the high watermark stops. With acks=1 the leader keeps acknowledging
      messages that the consumer cannot see yet.
    zh: broker-2 断开了，但它还在 ISR 中，于是高水位停止前进。acks=1 时 leader 照常确认，只是消费者暂时读不到这些消息。
  - at: {view: stalled, step: deliver, message: 3}
    highlight: [{fact: ISR}, {marker: high-watermark}, {request: deliver, message: 3}]
    cards: [K01]
    en: >-
      After {since-fault} the leader has broker-2 removed from the ISR (replica.lag.time.max.ms: 10 s here, 30 s by default). The
      high watermark jumps ahead, and the consumer catches up.
    zh: 断开 {since-fault}后，leader 请求 controller 把 broker-2 移出 ISR（replica.lag.time.max.ms 这里是 10 秒，默认 30 秒）。高水位随即前移，消费者追了上来。
  - at: {view: waiting, step: fetch, from: broker-3, message: 3}
    highlight:
      - {marker: high-watermark}
      - {request: replicate, dropped: true, uncounted: true}
      - {request: replicate, message: 3, uncounted: true}
      - {cell: 3}
    cards: [K02, K14, K103]
    en: >-
      The same fault with acks=all: the acknowledgement waits for the high watermark too. Two of three replicas are not enough:
      "all" means the whole ISR, not a majority.
    zh: 同样的故障，换成 acks=all：确认也要等高水位。三个副本中有两个写入还不够：all 指的是整个 ISR，而不是多数派。
  - at: {view: waiting, step: ack, message: 3}
    highlight: [{fact: ISR}, {request: ack, message: 3}]
    cards: [K06]
    en: >-
      Writes resume once broker-2 is removed. The ISR still has {kafka-acks-all.isr_min} members, which is the least that
      min.insync.replicas=2 accepts.
    zh: broker-2 被移出后，写入恢复。ISR 还剩 {kafka-acks-all.isr_min} 个副本，刚好满足 min.insync.replicas=2。
  - at: {view: waiting, step: fact, host: broker-1, skip: 1}
    highlight: [{fact: ISR}, {request: replicate, host: broker-2, message: 3}]
    en: The link is back. broker-2 has fetched what it missed, and rejoins the ISR.
    zh: 网络恢复。broker-2 补齐了落下的消息，重新加入 ISR。

figures:
  - {metric: late_deliveries, en: Acknowledged messages unreadable for over 1 s, zh: 确认后超过 1 秒仍读不到的消息}
  - {metric: read_outage, en: Reads stalled, zh: 消费停顿}
  - {metric: write_outage, en: Writes stalled, zh: 写入阻塞}
verdict:
  en: >-
    With acks=1 the producers noticed nothing, but the consumer waited {kafka-acks1.read_outage}. With acks=all the producers
    waited {kafka-acks-all.write_outage}, and nothing was acknowledged before it could be read.
  zh: acks=1 时生产者毫无察觉，消费者却等了 {kafka-acks1.read_outage}。acks=all 时生产者等了 {kafka-acks-all.write_outage}，但消息一经确认就能读到。
holds:
  - kafka-acks1.write_outage == 0 and 10 < kafka-acks1.read_outage < 16
  - kafka-acks-all.late_deliveries == 0 and 10 < kafka-acks-all.write_outage < 16
  - kafka-acks-all.isr_min == 2

try:
  text:
    en: With acks=all, raise min.insync.replicas to 3. When do writes resume?
    zh: 在 acks=all 下把 min.insync.replicas 提高到 3。写入什么时候恢复？
  system: kafka-acks-all
  set: [{key: topic.min.insync.replicas, value: 3}]
  choices:
    - {en: "As before, when broker-2 leaves the ISR", zh: 和之前一样，broker-2 被移出 ISR 时, if: 10 < kafka-acks-all.write_outage < 16}
    - {en: Only when broker-2 is back, zh: 要等 broker-2 回来, if: kafka-acks-all.write_outage > 30}
    - {en: They never stop, zh: 写入根本不会中断, if: kafka-acks-all.write_outage == 0}
  stops:
    - at: {view: waiting, step: fact, host: broker-1}
      highlight: [{fact: ISR}, {marker: high-watermark}]
      en: >-
        After {since-fault} broker-2 is removed from the ISR, as before. But two members are now too few, so the high watermark
        stays, and the producer keeps waiting.
      zh: 断开 {since-fault}后，broker-2 照样被移出 ISR。但现在两个副本不够了，高水位停在原处，生产者只能继续等待。
    - at: {view: waiting, step: ack, message: 3}
      highlight: [{fact: ISR}, {request: ack, message: 3}]
      en: The link is back, and broker-2 has rejoined the ISR. Only now is the producer's retry acknowledged.
      zh: 网络恢复，broker-2 重新加入 ISR。直到这时，生产者的重试才得到确认。
  figures:
    - {metric: write_outage, en: Writes stalled, zh: 写入阻塞}
  verdict:
    en: Writes stalled for {kafka-acks-all.write_outage}. If you require every replica, none may fail.
    zh: 写入共中断 {kafka-acks-all.write_outage}。要求所有副本都在，就容不下任何一个副本故障。
  holds: [30 < kafka-acks-all.write_outage < 35]

interview:
  en: >-
    The ISR is the set of replicas that have caught up within replica.lag.time.max.ms. The high watermark is the offset that all
    of them have reached, and consumers read only up to it. acks=0 waits for nothing and acks=1 for the leader, so both can lose
    messages when the leader fails. acks=all, the default since 3.0, waits for the whole ISR. I use it with three replicas and
    min.insync.replicas=2, so that one broker may fail.
  zh: ISR 是在 replica.lag.time.max.ms 内追上过 leader 的副本集合。高水位是它们都已复制到的位置，消费者只能读到高水位。acks=0 不等确认，acks=1 只等 leader，leader 宕机时都可能丢消息；acks=all 要等整个 ISR，从 3.0 起是默认值。我会用 acks=all、三副本加 min.insync.replicas=2，这样可以容忍一个 broker 故障。

sources:
  - "Kafka: Partition.maybeShrinkIsr, Partition.maybeIncrementLeaderHW, Partition.checkEnoughReplicasReachOffset"
