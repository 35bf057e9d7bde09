# yaml-language-server: $schema=./scenario.schema.json
name: nothing-lost
title:
  en: "Six faults in a row: lossless settings and default settings compared"
  zh: "连续六次故障：不丢消息的配置与默认配置对比"
lesson:
  en: >-
    No message is lost if the producer waits for the acknowledgement, the acknowledgement waits for replication and
    for the disk, and a replica without the message cannot become the leader. For Kafka that means acks=all,
    min.insync.replicas=2 and flush.messages=1; for RocketMQ, SYNC_MASTER with SYNC_FLUSH and, in 5.x,
    inSyncReplicas=2; for RabbitMQ, a quorum queue with publisher confirms. The trade-off is higher latency, and
    rejected writes where the defaults would have accepted them.
  zh: >-
    要做到不丢消息，需要三个条件：生产者等待确认，确认之前完成复制和刷盘，缺少消息的副本不能成为主节点。Kafka 对应 acks=all、min.insync.replicas=2 和 flush.messages=1；RocketMQ 对应 SYNC_MASTER 加 SYNC_FLUSH（5.x 还需 inSyncReplicas=2）；RabbitMQ 对应仲裁队列加发布确认。代价是延迟更高，并且有些在默认配置下能成功的写入会被拒绝。
teaches: [M01, M05, M06, M65]
seed: 1
duration: 200s
drain: {quiet: 60s}
boot: {os: 3s}
streams:
  - name: t0
    messageSize: 1KiB
    producers: [{count: 2, rate: 20}]
    consumers: [{start: drain}]
hardware: cloud-ssd
systems:
  kafka-safe:
    model: kafka
    version: "3.9"
    brokers: 3
    coordination: kraft
    topic: {replication.factor: 3, min.insync.replicas: 2, flush.messages: 1}
    producer: {acks: all}
  kafka-defaults: {like: kafka-safe, topic: {min.insync.replicas: null, flush.messages: null}, producer: null}
  rocketmq-safe:
    model: rocketmq
    version: "4.9"
    mode: classic
    brokerGroups: 1
    slaves: 1
    broker: {brokerRole: SYNC_MASTER, flushDiskType: SYNC_FLUSH}
  rocketmq-defaults: {like: rocketmq-safe, broker: null}
  rabbitmq-safe:
    model: rabbitmq
    version: "3.12"
    nodes: 3
    queue: {x-queue-type: quorum}
    producer: {confirms: true, delivery_mode: 2}
  rabbitmq-defaults: {like: rabbitmq-safe, queue: null, producer: {confirms: false, delivery_mode: 1}}   # the defaults of the client libraries
faults:
  - {name: crash, at: 10s..12s, duration: 10s, action: kill, selector: primary}
  - {name: freeze, at: 45s..47s, duration: 12s, action: pause, selector: primary}
  - {name: cut, at: 75s..77s, duration: 15s, action: partition, selector: primary}
  - {name: dark, at: 110s..112s, duration: 5s, action: power-loss, crash: all, selector: primary}
  - {name: slow, at: 140s..142s, duration: 5s, action: disk-slow, factor: 50, selector: primary}
  - {name: rack, at: 160s..162s, duration: 5s, action: power-loss, crash: all, selector: brokers, mode: all}
expect:
  all: [corrupted == 0, phantom == 0]
  kafka-safe:
    - check: lost == 0
      because:
        en: "each message is on the disks of two replicas before it is acknowledged"
        zh: "每条消息在确认之前已在两个副本上落盘"
    - check: p50 >= 4 * kafka-defaults.p50
      because: {en: "every acknowledgement waits for fsyncs", zh: "每次确认都要等待刷盘"}
  kafka-defaults:
    - check: lost >= 25
      seed: 1  # the kernel can have written the log back just before the power loss
      because:
        en: "all three replicas have the messages only in the page cache when the rack loses power"
        zh: "机柜断电时，三个副本的消息都还只在页缓存中"
    - check: lost.unsynced-page-cache == lost
      because: {en: "the five earlier faults lose nothing", zh: "前五次故障都没有丢消息"}
  rocketmq-safe:
    - check: lost == 0
      because:
        en: "SEND_OK means that the message is on the slave and on the master's disk"
        zh: "SEND_OK 表示消息已复制到 slave，并已在 master 上落盘"
    - check: p50 >= 2 * rocketmq-defaults.p50
      because: {en: "every response waits for the flush and for the slave", zh: "每次响应都要等待刷盘和 slave 的确认"}
  rocketmq-defaults:
    - check: lost in 1..100
      because:
        en: "each power loss loses about half a second of unflushed messages"
        zh: "每次断电都会丢失约半秒未刷盘的消息"
  rabbitmq-safe:
    - check: lost == 0
      because:
        en: "a majority has each message on disk, and only an up-to-date member can be elected"
        zh: "消息已在多数成员上落盘，且只有数据完整的成员才能当选"
  rabbitmq-defaults:
    - check: lost >= 2500
      because:
        en: "transient messages in an unreplicated queue do not survive a node crash"
        zh: "单副本队列中的非持久化消息在节点宕机后会丢失"
    - check: writes_stopped < 15s
      because:
        en: "without confirms the publisher notices only a full socket, or a node that refuses connections"
        zh: "没有发布确认，发布者只能察觉 socket 写满或节点拒绝连接"
