title: {en: RocketMQ's master and slave, zh: RocketMQ 的主从}
cards: [R01, R07, R13, R14, R53]
scenario: slave-reads
systems:
  - {name: default, label: {en: Default settings, zh: 默认配置}}
  - {name: slave-read-enable, label: {en: With slaveReadEnable, zh: 开启 slaveReadEnable}}
views:
  - {name: crash, system: default, from: {event: fault-start}, shift: -250ms, messages: 3, for: 35s, requests: [metadata, fetch, deliver],
     then: {from: {load: end}, shift: -2s, messages: 2}}
  - {name: busy, system: slave-read-enable, from: {timeline: reads, host: consumer-0, skip: 1}, shift: -1ms, messages: 0, for: 2s,
     requests: [fetch, deliver]}
opening: {view: crash}

intro:
  en: >-
    RocketMQ replicates whole brokers: a slave copies its master's log. Clients ask a NameServer for the route, which lists a
    topic's brokers. A consumer is working through a large backlog when the master crashes for good. The first cluster has the
    defaults of version 4.9, and the second sets slaveReadEnable.
  zh: RocketMQ 以 broker 为单位复制：slave 复制 master 的整份日志。客户端向 NameServer 查询路由，得知 topic 在哪些 broker 上。消费者正在处理大量积压，这时 master 宕机且不再恢复。第一个集群使用 4.9 版本的默认配置，第二个开启了 slaveReadEnable。

question:
  en: With default settings, what does the slave take over?
  zh: 默认配置下，slave 能接手什么？
choices:
  - {en: Reads and writes, zh: 读和写, if: default.read_outage < 30 and default.write_outage < 34}
  - {en: Only reads, zh: 只有读, if: default.read_outage < 30 and default.write_outage > 34}
  - {en: Nothing, zh: 都不能, if: default.read_outage > 30 and default.write_outage > 34}

stops:
  - at: {view: crash, step: replicate, message: 1}
    highlight: [{fact: a}, {request: produce, uncounted: true}, {request: replicate, uncounted: true}]
    cards: [R13]
    en: >-
      Brokers with the same brokerName, here broker-a, form a group. The configuration fixes their roles: brokerId 0 is the master
      (broker-a-0), and any other is a slave (broker-a-1).
    zh: brokerName 相同的 broker 组成一个 broker 组，这里是 broker-a。角色由配置决定：brokerId 为 0 的是 master（broker-a-0），其余是 slave（broker-a-1）。
  - at: {view: crash, step: failed, message: 3}
    highlight: [{host: broker-a-0}, {fact: a}, {row: sent}, {fact: reads}]
    en: >-
      The master crashes. The NameServer sees the connection close and drops it from the route, but tells no client. Sends fail,
      and this consumer keeps trying the dead master.
    zh: master 宕机。NameServer 发现连接断开，把它从路由中删除，但不会通知客户端。发送开始失败，这边的消费者还在反复请求已宕机的 master。
  - at: {view: crash, step: deliver, from: broker-a-1}
    highlight: [{request: metadata, host: consumer-0}, {request: fetch, host: broker-a-1}, {request: deliver, from: broker-a-1}]
    cards: [R07, R53]
    en: >-
      Clients ask for the route every 30 s. This consumer now finds only the slave in it, and reads on from there after a gap of
      {default.read_outage}.
    zh: 客户端每 30 秒主动查询一次路由。消费者这时发现路由里只剩 slave，于是改从 slave 读，消费共中断了 {default.read_outage}。
  - at: {view: crash, step: failed, message: 5}
    highlight: [{request: deliver, last: 1, uncounted: true}, {row: sent}]
    decides: true
    en: >-
      The slave delivers, but writes do not come back: {default.failed_sends} sends fail. Only brokerId 0 accepts writes, and in this
      classic mode nothing promotes the slave.
    zh: slave 在投递消息，写入却始终没有恢复，前后共有 {default.failed_sends} 次发送失败。只有 brokerId 为 0 的 broker 接受写入，而经典主从模式不会自动提升 slave。
  - at: {view: busy, step: deliver, from: broker-a-1}
    highlight: [{request: any}]
    cards: [R14]
    en: >-
      With slaveReadEnable, a "busy" master sends the consumer to the slave before any crash. Busy means that the messages being read lie far
      from the end of the log that all topics share: further than 40% of the master's memory (tiny here). They would probably come
      from disk.
    zh: 开启 slaveReadEnable 后，“繁忙”的 master 在宕机之前就会让消费者改读 slave。繁忙是指正在读取的消息距离所有 topic 共用的日志末尾，超过了 master 内存（这里设得很小）的 40%，再读多半要访问磁盘。

figures:
  - {metric: read_outage, en: Reads down, zh: 消费中断}
  - {metric: write_outage, en: "Writes down, until the run ended", zh: 写入中断（直到运行结束）}
verdict:
  en: >-
    The slave took over reads after {default.read_outage}, and never took a write. The consumer that had already been sent to
    the slave saw no interruption.
  zh: 消费中断 {default.read_outage}后由 slave 接手，写入则一直无人接手。此前已改读 slave 的消费者完全没有中断。
holds:
  - slave-read-enable.read_outage == 0 < default.read_outage
  - default.elections == 0 and default.fault.throughput == 0

try:
  text:
    en: Upgrade the cluster with default settings to version 5.3. Does the slave still take over reads?
    zh: 把默认配置的集群升级到 5.3。slave 还会接手读请求吗？
  system: default
  set: [{key: version, value: "5.3"}]
  label: {en: "Version 5.3, default settings", zh: 5.3 版本，默认配置}
  choices:
    - {en: "Yes, after the route is refreshed", zh: 会，路由刷新后就接手, if: default.read_outage < 30}
    - {en: "No, reads stay down", zh: 不会，消费一直中断, if: default.read_outage > 35}
  stops:
    - at: {view: crash, step: down}
      highlight: [{host: broker-a-0}]
      en: The master crashes, and the consumer stops, as it did in 4.9.
      zh: master 宕机，消费中断，这和 4.9 一样。
    - at: {view: crash, step: fetch, host: broker-a-1}
      highlight: [{request: fetch, host: broker-a-1}, {row: a/orders-0, host: broker-a-1}]
      en: >-
        After {since-fault} the consumer has refreshed its route, and pulls from the slave again and again. The slave has the backlog,
        but rejects the pulls, so no message comes back.
      zh: 宕机 {since-fault}后，消费者刷新了路由，开始反复向 slave 拉取。slave 上有积压的消息，却拒绝拉取，所以一条消息也没有返回。
  figures:
    - {metric: waiting, en: Messages that are never read, zh: 始终未被消费的消息}
  verdict:
    en: >-
      Reads never resume, and {default.waiting} messages stay unread. In 5.x a slave serves reads only if slaveReadEnable is set.
    zh: 消费始终没有恢复，{default.waiting} 条消息无人读取。5.x 的 slave 必须开启 slaveReadEnable 才接受读请求。
  holds: [default.read_outage > 40]

interview:
  en: >-
    In a broker group, brokerId 0 is the master and the others are slaves. Only the master takes writes, and classic mode has no
    automatic failover. Consumers read from a slave in two cases: the master is down and they have refreshed their route, or
    slaveReadEnable is on and they are far behind. In 5.x both cases need that setting.
  zh: 一个 broker 组里，brokerId 为 0 的是 master，其余是 slave。只有 master 可写，经典主从模式没有自动切换。消费者在两种情况下读 slave：一是 master 宕机且路由已刷新，二是开启了 slaveReadEnable 且积压过多。在 5.x 中，两种情况都需要开启这个配置。

sources:
  - "RocketMQ: DefaultMessageStore.getMessage, PullMessageProcessor.rejectRequest, MQClientInstance.findBrokerAddressInSubscribe"
