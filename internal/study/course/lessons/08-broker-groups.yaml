title: {en: Keeping a RocketMQ topic writable, zh: 让 RocketMQ 的 topic 保持可写}
cards: [R08, R09, R28, R51, R56]
scenario: groups-or-failover
systems:
  - {name: two-groups, label: {en: Two broker groups, zh: 两个 broker 组}}
  - {name: controller, label: {en: Controller mode, zh: Controller 模式}}
  - {name: dledger, label: {en: DLedger mode, zh: DLedger 模式}}
views:
  - {name: turns, system: two-groups, from: {event: fault-start}, shift: -400ms, messages: 8, for: 1s}
  - {name: appointed, system: controller, from: {event: fault-start}, shift: -200ms, messages: 5, for: 30s, requests: [leader, metadata]}
  - {name: voted, system: dledger, from: {event: fault-start}, shift: -200ms, messages: 5, for: 15s, requests: [vote]}
opening: {view: appointed}

intro:
  en: >-
    A broker group without its master takes no writes. Three clusters deal with that in turn. In controller mode, a controller
    appoints a slave. In DLedger mode, three brokers vote. The last spreads the topic over two broker groups, each with a master of
    its own. In each cluster, one master crashes.
  zh: broker 组没有了 master 就不能写入。我们依次看三个集群的办法：Controller 模式由 controller 指定一个 slave；DLedger 模式由三个 broker 投票；最后一个把 topic 分布到两个 broker 组上，每组各有一个 master。每个集群都会宕机一个 master。

question:
  en: In which cluster does no send fail?
  zh: 哪个集群不会出现发送失败？
choices:
  - {en: Two broker groups, zh: 两个 broker 组, if: two-groups.failed_sends == 0}
  - {en: Controller mode, zh: Controller 模式, if: controller.failed_sends == 0}
  - {en: DLedger mode, zh: DLedger 模式, if: dledger.failed_sends == 0}

stops:
  - at: {view: appointed, step: role, host: broker-a-1}
    highlight: [{request: leader}, {host: broker-a-1}]
    cards: [R09]
    en: >-
      The master of broker-a has crashed. The controller sees the connection close, and picks a slave from the
      SyncStateSet, which is like Kafka's ISR. After {since-fault}, broker-a-1 is master.
    zh: broker-a 的 master 宕机了。controller 发现连接断开，从 SyncStateSet（类似 Kafka 的 ISR）中选出一个 slave。仅 {since-fault}后，broker-a-1 就成了 master。
  - at: {view: appointed, step: metadata, host: producer-0}
    en: >-
      Only now does the producer ask for the route, as it does every 30 s, and learn of the new master. Writes were down for
      {controller.write_outage}.
    zh: 生产者每 30 秒才查询一次路由，直到现在才知道新 master。写入中断了 {controller.write_outage}。
  - at: {view: voted, step: role}
    highlight: [{request: vote, last: 2}, {row: sent}]
    en: >-
      With DLedger, the two surviving brokers miss the master's heartbeats and hold a Raft election. After {since-fault} they have a
      new master. Yet this producer's route is stale too, and writes are down for {dledger.write_outage}.
    zh: DLedger 模式下，剩下的两个 broker 收不到 master 的心跳，发起 Raft 选举，在 {since-fault}后选出新 master。但生产者的路由同样是旧的，写入中断了 {dledger.write_outage}。
  - at: {view: turns, step: ack, message: 4}
    highlight: [{request: produce, last: 2, uncounted: true}, {row: a/orders-0}, {row: b/orders-0}]
    cards: [R56]
    en: Here the topic has a queue, RocketMQ's word for a partition, on each of the two groups. The producer sends to them in turn.
    zh: 在这个集群里，topic 在两个组上各有一个队列（相当于 Kafka 的分区），生产者轮流向它们发送。
  - at: {view: turns, step: ack, message: 8}
    highlight: [{request: produce, last: 1, uncounted: true}, {request: ack, last: 1, uncounted: true}, {row: sent}]
    en: >-
      A master crashes, and there is no election. The producer cannot connect to broker-a and retries on broker-b at once, so E to H all go there.
      The application sees no error.
    zh: 一个 master 宕机，但没有选举。生产者连不上 broker-a，就立即改发 broker-b，所以 E 到 H 都写到了那里，应用看不到任何错误。

figures:
  - {metric: failed_sends, en: Failed sends, zh: 发送失败数}
  - {metric: write_outage, en: Writes down, zh: 写入中断}
verdict:
  en: >-
    With two groups no send failed. With one group {controller.failed_sends} did, however quick the election, because the
    producer had no other master in its route.
  zh: 有两个组时没有一次发送失败。只有一个组时，不管选举多快，都失败了 {controller.failed_sends} 次，因为生产者的路由里没有别的 master。
holds:
  - two-groups.elections == 0 and two-groups.write_outage == 0
  - controller.failed_sends == dledger.failed_sends
  - 10 < 0.99 * dledger.write_outage < controller.write_outage < 1.01 * dledger.write_outage

try:
  text:
    en: In controller mode, let the producer refresh its route every second (pollNameServerInterval). How many sends still fail?
    zh: 在 Controller 模式下，让生产者每秒刷新一次路由（pollNameServerInterval）。还有多少次发送会失败？
  system: controller
  set: [{key: producer.pollNameServerInterval, value: 1000}]
  choices:
    - {en: None, zh: 一次也没有, if: controller.failed_sends == 0}
    - {en: A handful, zh: 只有几次, if: 0 < controller.failed_sends < 15}
    - {en: About as many as before, zh: 和之前差不多, if: controller.failed_sends > 0.5 * dledger.failed_sends}
  stops:
    - at: {view: appointed, step: metadata, host: producer-0}
      en: >-
        The master has crashed, and the controller has appointed broker-a-1. The producer's next refresh finds it, {since-fault}
        after the crash.
      zh: master 宕机，controller 指定 broker-a-1 接任。宕机后 {since-fault}，生产者的下一次路由刷新就发现了它。
  figures:
    - {metric: failed_sends, en: Failed sends, zh: 发送失败数}
  verdict:
    en: Only {controller.failed_sends} sends fail, in about a second. Nearly all of the outage was the stale route.
    zh: 只有 {controller.failed_sends} 次发送失败，写入仅停顿约 1 秒。之前的中断几乎全是路由过期造成的。
  holds: [0 < controller.failed_sends < 15, controller.write_outage < 1.5]

interview:
  en: >-
    I put a topic on several broker groups, because a synchronous send that fails quickly is retried on another group. One that
    times out is not. Nor does that help ordered messages, which are bound to one queue, or messages already on the dead master.
    Stored messages need a slave, and ordered writes a new master. Controller mode, since 5.0, appoints one; it needs two brokers and a
    controller. By default it can lose messages, so with two brokers I set inSyncReplicas=2, and count only SEND_OK as success,
    which then needs both to be up. The older DLedger mode elects one with Raft among at least three, and is deprecated in 5.5.1.
    Clients can take another 30 s to find it.
  zh: 我会把 topic 分布到多个 broker 组上，因为同步发送如果很快失败，会改发其他组；等到超时的发送则不会重试。这也帮不了绑定在某个队列上的顺序消息，也帮不了已存在宕机 master 上的消息。已存的消息需要 slave，顺序写入需要新的 master：5.0 起的 Controller 模式由 controller 指定，需要两个 broker 加一个 controller，默认配置下可能丢消息，所以两副本时我会设置 inSyncReplicas=2，并且只把 SEND_OK 当作成功，代价是两个 broker 都存活才能发送成功；更早的 DLedger 模式用 Raft 选主，至少要三个，在 5.5.1 中已被标记为废弃。切换之后，客户端最多还要 30 秒才能发现新 master。

sources:
  - "RocketMQ: DefaultMQProducerImpl.sendDefaultImpl, ReplicasInfoManager.electMaster, DLedgerCommitLog"
