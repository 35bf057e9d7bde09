title: {en: One message through a healthy cluster, zh: 一条消息如何走过健康的集群}
cards: [K16, K17, K24, K34, K41, K108, M08, M70]
scenario: one-message
systems:
  - {name: kafka, label: {en: Kafka with two brokers, zh: 两个 broker 的 Kafka}}
views:
  - {name: first, system: kafka, shift: 500ms, messages: 5, show: [controller-1]}
opening: {view: first}

intro:
  en: >-
    A producer sends orders to Kafka, and a consumer reads them. Kafka's servers are called brokers. Here there are two, and
    both keep every message. Each hop across this network takes 10 ms, so you can count the hops.
  zh: 生产者把订单发给 Kafka，消费者从 Kafka 读取。Kafka 的服务器叫 broker，这里有两个，每条消息在两个 broker 上各存一份。网络上每一跳耗时 10 毫秒，所以从耗时就能数出跳数。

question:
  en: How long does the producer wait until it hears that both brokers have its message?
  zh: 生产者要等多久，才能得知两个 broker 都已保存这条消息？
choices:
  - {en: "10 ms: one hop", zh: 10 毫秒：一跳, if: kafka.message.acked < 0.015}
  - {en: "20 ms: one round trip, to both brokers at once", zh: 20 毫秒：同时发给两个 broker，一次往返, if: 0.015 < kafka.message.acked < 0.025}
  - {en: "40 ms: two round trips", zh: 40 毫秒：两次往返, if: 0.035 < kafka.message.acked < 0.045}

stops:
  - at: {view: first, step: start}
    highlight: [{row: orders-0}]
    cards: [K16, K108]
    en: >-
      Messages of one kind go to a topic, here "orders". A topic is split into partitions, so that several brokers can share its
      load. This one has only orders-0.
    zh: 同一类消息发往同一个 topic，这里是 orders。topic 分成若干分区，以便由多个 broker 分担负载，这里只有 orders-0 一个。
  - at: {view: first, step: start}
    highlight: [{host: broker-1}, {host: broker-2}, {host: controller-1}]
    en: >-
      Each broker keeps a replica of the partition: broker-1 is the leader, and broker-2 the follower. The controller assigns
      these roles and carries no messages.
    zh: 每个 broker 保存这个分区的一个副本：broker-1 是 leader，broker-2 是 follower。controller 负责分配这些角色，消息不经过它。
  - at: {view: first, step: produce, message: 1}
    en: Follow message A. The producer pushes it to the leader, and only to the leader.
    zh: 我们跟踪消息 A。生产者把它推给 leader，而且只发给 leader。
  - at: {view: first, step: produce, message: 1}
    highlight: [{cell: 1, host: broker-1}]
    cards: [K17]
    en: >-
      The leader appends it to the end of the partition's log. Its place there, counted from 0, is its offset:
      {first.1.offset}.
    zh: leader 把它追加到分区日志的末尾。它在日志中的序号（从 0 开始）就是 offset，这条消息的 offset 是 {first.1.offset}。
  - at: {view: first, step: replicate, message: 1}
    highlight: [{request: fetch, from: broker-2, uncounted: true}, {request: replicate}, {cell: 1, host: broker-2}]
    en: >-
      The follower pulls. Its fetch request was already waiting at the leader, and the response brings the message. The follower
      stores it at the same offset.
    zh: follower 靠拉取来复制。它的 fetch 请求早已等在 leader 上，消息随响应返回，follower 把它存到相同的 offset。
  - at: {view: first, step: ack, message: 1}
    highlight: [{request: produce}, {request: replicate}, {request: fetch, message: 1}, {request: ack}]
    decides: true
    en: >-
      The follower's next fetch says that it has A, so the leader commits A; the follower learns that later. The acknowledgement
      reaches the producer {kafka.message.acked} after the send.
    zh: follower 的下一次 fetch 表明它已有 A，leader 就此提交 A（follower 稍后才得知）。发送后 {kafka.message.acked}，生产者收到确认。
  - at: {view: first, step: deliver, message: 1}
    highlight: [{request: fetch, from: consumer-0, uncounted: true}, {request: deliver}, {cell: 1, host: broker-1}]
    cards: [K41, M08]
    en: >-
      The consumer pulls too, and its waiting fetch returns at the same time. Reading deletes nothing: the consumer just asks for
      the next offset.
    zh: 消费者同样靠拉取，它等待中的 fetch 也在此时返回。读取不会删除消息，消费者只是接着请求下一个 offset。

figures:
  - {metric: message.acked, en: From send to acknowledgement, zh: 从发送到确认}
  - {metric: message.read, en: From send to consumer, zh: 从发送到被消费}
verdict:
  en: >-
    It took {kafka.message.acked}, or four hops: to the leader, to the follower, back to the leader, and back to the producer.
  zh: 用时 {kafka.message.acked}，共四跳：到 leader，到 follower，回到 leader，再回到生产者。
holds:
  - 0.039 < kafka.message.acked < 0.041
  - 0.039 < kafka.message.read < 0.041

try:
  text:
    en: >-
      Set acks=1, so that the leader acknowledges without waiting for the follower. Does the consumer get the message sooner, too?
    zh: 设置 acks=1，让 leader 不等 follower 就确认。消费者也会更早收到消息吗？
  system: kafka
  set: [{key: producer.acks, value: 1}]
  choices:
    - {en: "Yes, after 20 ms", zh: 会，20 毫秒就收到, if: kafka.e2e_p50 < 0.025}
    - {en: "No, still after about 40 ms", zh: 不会，仍要 40 毫秒左右, if: 0.035 < kafka.e2e_p50 < 0.045}
  stops:
    - at: {view: first, step: ack, message: 1}
      highlight: [{request: produce}, {request: ack}, {cell: 1, host: broker-1}]
      en: >-
        The acknowledgement is back after two hops, in {first.1.acked}. But the message is not committed yet, so the leader
        keeps it from the consumer.
      zh: 只用两跳、{first.1.acked}，确认就回来了。但这条消息还没有提交，leader 不会把它交给消费者。
    - at: {view: first, step: deliver, message: 1}
      highlight: [{request: produce}, {request: replicate}, {request: fetch, message: 1}, {request: deliver}]
      en: The consumer gets it only when the follower has reported that it has it too. That is four hops, as before.
      zh: 要等 follower 报告自己也有了这条消息，消费者才能收到。和之前一样，还是四跳。
  figures:
    - {metric: e2e_p50, en: From send to consumer, zh: 从发送到被消费}
    - {metric: p50, en: From send to acknowledgement, zh: 从发送到确认}
  verdict:
    en: >-
      The acknowledgement now takes {kafka.p50}, but the consumer still waits {kafka.e2e_p50}, because it sees only committed
      messages.
    zh: 确认缩短到 {kafka.p50}，但消费者仍要等 {kafka.e2e_p50}，因为它只能读到已提交的消息。
  holds: [kafka.p50 < 0.025, 0.039 < kafka.e2e_p50 < 0.041]

interview:
  en: >-
    A topic is split into partitions. Each partition is an append-only log in which a message is identified by its offset, and
    it has replicas on several brokers, one of them the leader. Producers push to the leader. Followers and, by default,
    consumers pull from it with long polling, so each reads at its own pace, and a consumer can go back and read again.
  zh: topic 分成多个分区，每个分区是一份只追加的日志，消息由 offset 标识。分区在多个 broker 上有副本，其中一个是 leader。生产者把消息推给 leader；follower 通过长轮询从 leader 拉取，消费者默认也是如此，所以各自可以按自己的速度读，消费者还可以回退重读。

sources:
  - "Kafka: Partition.maybeIncrementLeaderHW, DelayedProduce, DelayedFetch"
