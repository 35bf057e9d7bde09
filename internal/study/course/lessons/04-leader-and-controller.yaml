title: {en: "A leader dies, and then the controller", zh: leader 宕机，接着 controller 也宕机}
cards: [K05, K12, K19, K22, K33, K35]
scenario: leader-then-controller
systems:
  - {name: zookeeper, label: {en: With ZooKeeper, zh: ZooKeeper 模式}}
  - {name: kraft, label: {en: With KRaft, zh: KRaft 模式}}
views:
  - {name: zk, system: zookeeper, from: {event: process-died}, shift: -100ms, messages: 3, for: 55s, requests: [zookeeper, leader],
     then: {from: {event: process-died, host: broker-3}, shift: -10ms, messages: 2}}
  - {name: kraft-leader, system: kraft, from: {event: process-died}, shift: -100ms, messages: 4, for: 12s, requests: [heartbeat],
     hide: [controller-1, controller-2, broker-3]}
  - {name: kraft-controller, system: kraft, from: {event: fault-start, skip: 1}, shift: -10ms, messages: 0, for: 5s, requests: [vote],
     show: [controller-3], hide: [consumer-0, broker-1, broker-2]}
opening: {view: zk}

intro:
  en: >-
    The controller chooses each partition's leader. In the first cluster, with ZooKeeper, one of the brokers has this job. The
    second, with KRaft, has controllers of its own, one of them active. In each, the partition's leader crashes and returns. Then
    the controller, which holds no replica of this partition, crashes too.
  zh: 每个分区的 leader 由 controller 指定。第一个集群是 ZooKeeper 模式，controller 由某个 broker 兼任；第二个是 KRaft 模式，有自己的一组 controller，其中一个处于 active 状态。两个集群都是分区 leader 先宕机再恢复，随后 controller 宕机（它上面没有这个分区的副本）。

question:
  en: Which of the two crashes stops writes?
  zh: 哪一次宕机会让写入中断？
choices:
  - {en: Only the leader's, zh: 只有 leader 宕机, if: zookeeper.leader.write_outage > 0 and zookeeper.controller.write_outage == 0}
  - {en: Only the controller's, zh: 只有 controller 宕机, if: zookeeper.leader.write_outage == 0 and zookeeper.controller.write_outage > 0}
  - {en: Both, zh: 两次都会, if: zookeeper.leader.write_outage > 0 and zookeeper.controller.write_outage > 0}

stops:
  - at: {view: zk, step: down}
    highlight: [{host: broker-1}]
    en: >-
      The leader, broker-1, crashes, and writes stall. A crashed broker does not notify the controller, so a
      timeout has to expire first.
    zh: leader（broker-1）宕机，写入阻塞。broker 宕机时不会通知 controller，只能等超时。
  - at: {view: zk, step: role, host: broker-2}
    highlight: [{fact: /brokers/ids/1}, {fact: …/t0/partitions/0/state}, {request: zookeeper}, {request: leader}]
    cards: [K05, K33]
    en: >-
      In ZooKeeper each broker has an ephemeral node, which vanishes when its session expires, 18 s after the last heartbeat. Now
      that of broker-1 does. The controller elects broker-2, and writes leader and ISR to ZooKeeper.
    zh: 每个 broker 在 ZooKeeper 中有一个临时节点，最后一次心跳 18 秒后会话过期，节点随之删除。现在 broker-1 的节点消失了，controller 监听到变化，选出 broker-2，并把新的 leader 和 ISR 写入 ZooKeeper。
  - at: {view: zk, step: ack, message: 5}
    highlight: [{host: broker-3}, {request: produce, message: 5, uncounted: true}, {request: ack, message: 5, uncounted: true}]
    decides: true
    en: >-
      broker-1 is back, and now the controller, broker-3, crashes. Writes continue, because messages do not pass through it. But
      until it has a successor, no failed leader can be replaced.
    zh: broker-1 已恢复，现在 controller（broker-3）宕机。写入照常进行，因为消息不经过 controller。但在新 controller 产生之前，任何分区都无法选举 leader。
  - at: {view: zk, step: zookeeper, host: broker-1, skip: 2}
    highlight: [{fact: /controller}, {request: zookeeper, host: zk-1, last: 2}, {request: zookeeper, host: broker-1, last: 1}, {host: broker-2}]
    cards: [K19]
    en: >-
      With ZooKeeper, the controller is the broker that holds the ephemeral node /controller. After {since-fault} the old session
      expires and the node vanishes. The brokers race to create it again, and broker-2 wins.
    zh: ZooKeeper 模式下，谁持有临时节点 /controller，谁就是 controller。宕机 {since-fault}后，旧会话过期，节点消失。各 broker 争相重新创建它，broker-2 抢到了。
  - at: {view: kraft-leader, step: role, host: broker-2}
    highlight: [{fact: broker-1}, {fact: t0-0}, {request: heartbeat, from: broker-2, last: 1, uncounted: true}, {host: broker-2}]
    cards: [K35]
    en: >-
      The same with KRaft: 9 s after the last heartbeat, the controller fences broker-1, that is, marks it down. It elects the first
      of the partition's assigned replicas that is alive and in the ISR. broker-2 takes over {since-fault} after the crash.
    zh: 再看 KRaft：最后一次心跳 9 秒后，controller 隔离（fence）broker-1，再按副本分配列表（AR）的顺序，选出第一个存活且在 ISR 中的副本。宕机 {since-fault}后，broker-2 接任 leader。
  - at: {view: kraft-controller, step: role}
    highlight: [{request: vote, last: 2}, {row: metadata}]
    cards: [K22]
    en: >-
      Then the active controller crashes. The other two are a majority, and elect one of themselves after {since-fault}. It already
      has the metadata, which Raft replicates as a log.
    zh: 随后 active controller 宕机。剩下的两个构成多数派，在 {since-fault}后选出新的 active controller。元数据以日志形式通过 Raft 复制，所以它无需重新加载。

figures:
  - {metric: leader.write_outage, en: Writes stalled by the leader's crash, zh: leader 宕机造成的写入中断}
  - {metric: controller.write_outage, en: Writes stalled by the controller's crash, zh: controller 宕机造成的写入中断}
verdict:
  en: >-
    The leader's crash stalled writes for {zookeeper.leader.write_outage} with ZooKeeper and {kraft.leader.write_outage} with
    KRaft, mostly to detect it. The controller's crash stalled none, and no message was lost.
  zh: leader 宕机使写入中断了 {zookeeper.leader.write_outage}（ZooKeeper）和 {kraft.leader.write_outage}（KRaft），时间主要花在发现故障上。controller 宕机没有影响写入，全程也没有丢消息。
holds:
  - 7 < kraft.leader.write_outage < zookeeper.leader.write_outage
  - zookeeper.controller.write_outage == 0 and kraft.controller.write_outage == 0
  - zookeeper.lost == 0 and kraft.lost == 0

try:
  text:
    en: Shorten zookeeper.session.timeout.ms to 6 s. Is ZooKeeper still the slower one?
    zh: 把 zookeeper.session.timeout.ms 缩短到 6 秒。它还比 KRaft 慢吗？
  system: zookeeper
  set: [{key: broker.zookeeper.session.timeout.ms, value: 6000}]
  choices:
    - {en: "Yes, ZooKeeper is slower by design", zh: 还是更慢，这是 ZooKeeper 的架构决定的, if: zookeeper.leader.write_outage > 1.5 * kraft.leader.write_outage}
    - {en: "No, it is as fast as KRaft", zh: 不，和 KRaft 一样快, if: zookeeper.leader.write_outage < 1.2 * kraft.leader.write_outage}
  stops:
    - at: {view: zk, step: role, host: broker-2}
      highlight: [{fact: /brokers/ids/1}, {request: leader}, {host: broker-2}]
      en: >-
        The session of broker-1 now expires {since-fault} after the crash, and the controller elects broker-2 at once. KRaft needs
        about as long.
      zh: 现在宕机 {since-fault}后，broker-1 的会话就过期了，controller 立即选出 broker-2。KRaft 用时也差不多。
  figures:
    - {metric: leader.write_outage, en: Writes stalled by the leader's crash, zh: leader 宕机造成的写入中断}
  verdict:
    en: >-
      Writes stall for only {zookeeper.write_outage}: the difference was the timeout. The trade-off is that a long GC pause
      now looks like a crash.
    zh: 写入只中断 {zookeeper.write_outage}，可见差别来自超时时间。代价是一次较长的 GC 停顿也会被当成宕机。
  holds: [4 < zookeeper.write_outage < 8]

interview:
  en: >-
    When a broker's session expires, the controller elects new leaders for its partitions. Unclean elections are off by default, so it chooses from the ISR, and committed messages survive. If the ISR is empty, new clusters since 4.1 try the eligible leader replicas, which also have them, and then the last known leader. With
    ZooKeeper, the controller is the broker that first creates the ephemeral node
    /controller. With KRaft, the only mode since 4.0, it is the leader of a Raft quorum that stores the metadata itself. Without
    a controller, existing leaders keep serving, but elections and changes of the ISR wait.
  zh: broker 的会话过期后，controller 为它负责的分区选出新 leader。unclean 选举默认关闭，所以从 ISR 中选，已提交的消息不会丢；ISR 为空时，4.1 起新建的集群还会从 ELR（同样持有全部已提交消息的副本）中选，最后才是上一任 leader。ZooKeeper 模式下，最先创建临时节点 /controller 的 broker 成为 controller；KRaft 是 4.0 起唯一的模式，controller 由 Raft 多数派选出，元数据也由它们自己保存。没有 controller 时，现有 leader 照常服务，只是无法选举，也无法变更 ISR。

sources:
  - "Kafka: PartitionChangeBuilder.electAnyLeader, ReplicationControlManager.handleBrokerFenced"
  - "Kafka 3.9: PartitionLeaderElectionAlgorithms, KafkaController.elect"
