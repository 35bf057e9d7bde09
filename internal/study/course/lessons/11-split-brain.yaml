title: {en: "A network partition: split brain and quorum queues", zh: 网络分区：脑裂与仲裁队列}
cards: [B07, B09, B10, M06]
scenario: split-brain
systems:
  - {name: mirrored, label: {en: Mirrored queue, zh: 镜像队列}}
  - {name: quorum, label: {en: Quorum queue, zh: 仲裁队列}}
views:
  - {name: split, system: mirrored, from: {event: fault-start}, shift: -1ms, messages: 2, for: 45s,
     then: {from: {event: node-down, host: n1}, shift: 3s, messages: 2}}
  - {name: majority, system: quorum, from: {event: fault-start}, shift: -1ms, messages: 4, requests: [vote]}
opening: {view: split}

intro:
  en: >-
    Nothing crashes this time. For 30 s the network separates n1, which leads the queue, from n2 and n3. Each side has a
    producer, and the consumer is on n2. The first cluster has a mirrored queue, and the second a quorum queue, which uses Raft. Both
    recover with autoheal.
  zh: 这次没有节点宕机，而是网络把队列的主节点 n1 与 n2、n3 隔开 30 秒。两侧各有一个生产者，消费者连接 n2。第一个集群是镜像队列，第二个是用 Raft 复制的仲裁队列，两者都用 autoheal 策略恢复。

question:
  en: Which queue loses messages that it has confirmed?
  zh: 哪种队列会丢失已确认的消息？
choices:
  - {en: The mirrored queue, zh: 镜像队列, if: mirrored.lost > 0 and quorum.lost == 0}
  - {en: The quorum queue, zh: 仲裁队列, if: mirrored.lost == 0 and quorum.lost > 0}
  - {en: "Neither: both have three replicas", zh: 都不会：它们都有三个副本, if: mirrored.lost == 0 and quorum.lost == 0}

stops:
  - at: {view: split, step: replicate, dropped: true}
    highlight: [{host: n1}, {row: sent}]
    en: >-
      The network splits, and confirms stall. No node can tell whether the other side is dead or only
      unreachable.
    zh: 网络分区发生，两侧的确认都停了。任何节点都无法分辨对方是宕机了，还是仅仅连不上。
  - at: {view: split, step: role, host: n3}
    highlight: [{host: n3}]
    en: >-
      After {since-fault}, n1 is marked down by the other side (net_ticktime: 12 s here, 60 s by default), which promotes a
      mirror.
    zh: 分区 {since-fault}后，另一侧判定 n1 下线（net_ticktime 这里是 12 秒，默认 60 秒），并提升了一个镜像。
  - at: {view: split, step: ack, message: 4}
    highlight: [{request: ack, message: 3, uncounted: true}, {request: ack, message: 4, uncounted: true}, {host: n1}, {host: n3}]
    en: >-
      n1 marks the others down in turn, and carries on alone, since mirroring needs no majority. Two masters now confirm different
      messages. This is a split brain.
    zh: n1 同样判定另外两个节点下线。镜像机制不要求多数派，于是它独自继续工作。两个 master 各自确认不同的消息，这就是脑裂。
  - at: {view: split, step: lost}
    highlight: [{row: sent, host: producer-0}, {row: orders-0, host: n1}]
    decides: true
    en: >-
      The partition heals, but the two versions of the queue cannot be merged. autoheal picks one side and restarts the other, n1. The
      {mirrored.lost} messages that only n1 had are gone.
    zh: 分区恢复，但队列两侧的内容无法合并。autoheal 保留一侧，重启另一侧的 n1，只存在于 n1 上的 {mirrored.lost} 条消息就此丢失。
  - at: {view: majority, step: ack, host: producer-1}
    highlight:
      - {request: vote, last: 2}
      - {request: ack}
      - {request: replicate, dropped: true, host: n2, last: 1, uncounted: true}
      - {row: sent, host: producer-0}
    cards: [B09, B10]
    en: >-
      The same partition with a quorum queue: n2 and n3 are a majority. After {since-fault} they elect a leader and confirm again.
      n1 is one of three, so it can confirm nothing, and its producer waits.
    zh: 同样的分区，换成仲裁队列：n2 和 n3 构成多数派，在 {since-fault}后选出新 leader，恢复确认。n1 只占三分之一，什么也确认不了，它的生产者只能等待。
  - at: {view: majority, step: ack, host: producer-0}
    highlight: [{request: forward, from: n1, last: 1}, {request: ack, last: 2}, {row: sent, host: producer-0}]
    en: >-
      The partition heals. The messages that waited on n1 reach the new leader, and are confirmed at last, after up to
      {quorum.write_outage}. If autoheal restarts n1 first, the producer has to send them again.
    zh: 分区恢复。等在 n1 上的消息送到了新 leader，终于得到确认，最长的等了 {quorum.write_outage}。如果 autoheal 先重启 n1，生产者就必须重发。

figures:
  - {metric: lost, en: Confirmed messages lost, zh: 丢失的已确认消息}
  - {metric: split_brain, en: Split brain, zh: 脑裂时长}
  - {metric: write_outage, en: Longest wait of a producer, zh: 生产者最长等待}
verdict:
  en: >-
    The mirrored queue served both sides, and lost {mirrored.lost} confirmed messages. The quorum queue lost none, because it
    made the minority wait.
  zh: 镜像队列两侧都继续服务，结果丢了 {mirrored.lost} 条已确认的消息。仲裁队列让少数派等待，所以一条没丢。
holds:
  - mirrored.lost.discarded-after-partition == mirrored.lost
  - quorum.split_brain == 0 < mirrored.split_brain
  - mirrored.write_outage < 30 < quorum.write_outage and quorum.failed_sends == 0

try:
  text:
    en: Give the mirrored queue's cluster a majority rule, with pause_minority. Does it still lose messages?
    zh: 给镜像队列的集群加上多数派规则，改用 pause_minority。还会丢消息吗？
  system: mirrored
  set: [{key: broker.cluster_partition_handling, value: pause_minority}]
  choices:
    - {en: "Yes, as before", zh: 还会丢，和之前一样, if: mirrored.lost > 0}
    - {en: "No, but n1's producer cannot write", zh: 不会，但 n1 的生产者无法写入, if: mirrored.lost == 0 and mirrored.write_outage > 30}
    - {en: "No, and both sides keep writing", zh: 不会，而且两边都能继续写入, if: mirrored.lost == 0 and mirrored.write_outage < 30}
  stops:
    - at: {view: split, step: down, host: n1}
      highlight: [{host: n1}, {row: sent, host: producer-0}]
      en: >-
        After {since-fault}, n1 sees that it is one node of three, and pauses itself before it confirms anything alone. The majority
        has promoted a mirror.
      zh: 分区 {since-fault}后，n1 发现自己只是三个节点中的一个，于是在独自确认任何消息之前自行暂停。多数派一侧已经提升了一个镜像。
    - at: {view: split, step: up, host: n1}
      highlight: [{host: n1}]
      en: The partition has healed. n1 starts again as a mirror, and has no confirmed messages of its own to discard.
      zh: 分区恢复。n1 以镜像的身份重新启动，它没有独自确认过消息，也就没有什么可丢的。
  figures:
    - {metric: lost, en: Confirmed messages lost, zh: 丢失的已确认消息}
    - {metric: write_outage, en: Longest wait of a producer, zh: 生产者最长等待}
  verdict:
    en: >-
      No confirmed message is lost, because n1 pauses itself. Its producer cannot write for {mirrored.write_outage}: the same
      trade-off as with the quorum queue. A partition that heals before n1 has paused still splits the mirrored queue.
    zh: n1 会自行暂停，已确认的消息不再丢失。代价是它的生产者有 {mirrored.write_outage}无法写入，这与仲裁队列的取舍相同。但如果分区在 n1 暂停之前就恢复，镜像队列仍会脑裂。
  holds: [mirrored.lost == 0, mirrored.split_brain == 0, mirrored.write_outage > 30, quorum.failed_sends == 0]

interview:
  en: >-
    In a partition you choose between availability and consistency. With ignore, the default, or with autoheal, a mirrored queue
    gets a master on each side, and recovery discards one side's messages. pause_minority stops the smaller side instead, unless
    that reconnects first, as after a freeze or a short partition. A quorum queue has the rule built in: elections and
    confirms need a majority. You get one by declaring the queue with x-queue-type=quorum, not by a policy.
  zh: 网络分区时，只能在可用性和一致性之间二选一。使用默认的 ignore 或 autoheal 时，镜像队列两侧各有一个 master，恢复时其中一侧的消息会被丢弃；pause_minority 则会暂停少数派，但少数派如果抢先重连（如进程卡顿或短暂分区之后），就不会暂停。仲裁队列自带这条规则：选主和确认都需要多数派。它要在声明队列时用 x-queue-type=quorum 指定，不能通过策略设置。

sources:
  - "RabbitMQ 3.13: rabbit_autoheal:make_decision, rabbit_node_monitor:pause_partition_guard"
  - "Ra: ra_server:evaluate_quorum"
