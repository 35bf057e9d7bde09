# yaml-language-server: $schema=./scenario.schema.json
name: comparison
title:
  en: "Which of nine setups survives which failure, and which is fastest?"
  zh: "九种部署方式：各能承受哪些故障，哪个最快？"
lesson:
  en: >-
    Kafka with fsync is unusual, and mirrored queues ended with RabbitMQ 3.13. Downtime is that of one partition,
    which in Kafka has one consumer. 0 lost means none in these runs.
    Do not rank rates within a factor of two.
  zh: >-
    Kafka 很少开启 fsync；镜像队列在 RabbitMQ 3.13 之后已被移除。中断时间针对一个分区，在 Kafka 中它只有一个消费者。丢失为 0 只表示这些运行中没有丢失。速率相差不到两倍时无法排名。
teaches: [M10, K02, R03, R04]
seeAlso: failover
hardware: cloud-ssd

# Three setups for each broker, from cheap to safe. A setting defines its row, or has the vendor's advice beside it.
systems:
  kafka-acks-1:
    model: kafka
    version: "4.4"
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: 1}
  kafka-acks-all: {like: kafka-acks-1, producer: {acks: all}}
  # Unusual: Kafka normally relies on replication, and leaves flushing to the operating system.
  kafka-fsync: {like: kafka-acks-all, topic: {flush.messages: 1}}

  rocketmq-async:
    model: rocketmq
    version: "5.5"
    mode: classic
    slaves: 1
    # Consumers move to the slave only if it serves reads (apache/rocketmq, docs/cn/SlaveActingMasterMode.md).
    broker: {slaveReadEnable: true}
    # With any other status, the message is lost if the master fails (docs/en/best_practice.md).
    producer: {requireSendOK: true}
  # Two masters with one synchronous slave each.
  rocketmq-sync-2m2s:
    like: rocketmq-async
    brokerGroups: 2
    broker: {brokerRole: SYNC_MASTER, inSyncReplicas: 2}
    # Avoiding a failed broker is "the key to highly available sending" (docs/cn/design.md).
    producer: {sendLatencyFaultEnable: true}
  # Controller mode, with the settings that docs/en/controller/deploy.md gives against loss, and synchronous flush.
  rocketmq-failover:
    like: rocketmq-async
    mode: controller
    slaves: 2
    broker: {allAckInSyncStateSet: true, minInSyncReplicas: 2, flushDiskType: SYNC_FLUSH}

  rabbitmq-classic:
    model: rabbitmq
    version: "4.2"
    nodes: 3
    # 5 to 20 s are "optimal for most environments" (https://www.rabbitmq.com/docs/heartbeats).
    broker: {heartbeat: 10}
    consumer: {prefetch: 2} # a small buffer, as in the streams below
  # Mirrored queues ended with 3.13. With pause_minority, only one side of a partition is meant to run (https://www.rabbitmq.com/docs/3.13/partitions).
  rabbitmq-mirrored:
    like: rabbitmq-classic
    version: "3.13"
    broker: {cluster_partition_handling: pause_minority}
    policy: {ha-mode: all, ha-sync-mode: automatic}
  rabbitmq-quorum: {like: rabbitmq-classic, queue: {x-queue-type: quorum}}

# The load of the downtime cases. A backlog and small buffers keep the consumers reading from the cluster when the fault begins,
# so a slave that serves reads shows. With three producers, one that is stuck is not a stopped cluster. The same holds for consumers,
# except in Kafka and RocketMQ, where one partition has one consumer.
duration: 70s
streams:
  - name: orders
    messageSize: 4KiB
    backlog: {messages: 240}
    producers: [{count: 3, rate: 3}]
    consumers:
      - count: 3
        process: 100ms
        max.partition.fetch.bytes: 4096
        pullThresholdForQueue: 2
        pullBatchSize: 2
        consumeFromWhere: CONSUME_FROM_FIRST_OFFSET

# The load of the loss cases. Nothing is read before the end, or a message could be consumed before it is destroyed.
x-unread: &unread
  - name: orders
    messageSize: 4KiB # as above; RabbitMQ 3.13 flushes only smaller ones before it confirms them
    producers: [{count: 3, rate: 10}]
    consumers: [{start: drain, consumeFromWhere: CONSUME_FROM_FIRST_OFFSET}]

expect:
  all: [corrupted == 0]

cases:
  # At this load the replicas have every message. `destroyed` shows what a crash loses if they are behind.
  crash:
    title:
      en: "the leader dies for 45 s, with replicas up to date"
      zh: "副本未落后时 leader 宕机 45 秒"
    faults: [{name: crash, at: 3s..5s, duration: 45s, action: kill, selector: primary}]
    expect:
      kafka-acks-1: &crash-1
        - check: write_downtime in 6s..13s
          because: {en: "a new leader is elected when the 9 s broker session expires", zh: "9 秒的 broker 会话过期后选出新 leader"}
      kafka-acks-all: *crash-1
      kafka-fsync: *crash-1
      rocketmq-async:
        - check: write_downtime >= 44s
          because: {en: "no slave is promoted", zh: "slave 不会被提升"}
        - check: read_downtime <= 31s
          during: crash
          because: {en: "consumers move to the slave at a route refresh, every 30 s", zh: "消费者每 30 秒刷新路由，随后切换到 slave"}
      rocketmq-sync-2m2s:
        - check: writes_stopped < 3s
          because: {en: "the other master takes the writes", zh: "另一个 master 接收写入"}
      rocketmq-failover:
        - check: write_downtime < 44s
          because: {en: "a slave is promoted, and producers find it at a route refresh", zh: "slave 被提升，生产者刷新路由后找到它"}
      rabbitmq-classic:
        - check: write_downtime >= 44s
          because: {en: "the queue exists on one node only", zh: "队列只存在于一个节点上"}
      rabbitmq-mirrored: &crash-6
        - check: write_downtime < 2s
          because: {en: "the closed connections reveal the crash at once", zh: "连接断开，宕机被立即发现"}
      rabbitmq-quorum: *crash-6

  freeze:
    title: {en: "the leader hangs for 85 s", zh: "leader 卡住 85 秒"}
    duration: 95s
    faults: [{name: freeze, at: 3s..5s, duration: 85s, action: pause, selector: primary}]
    expect:
      kafka-acks-1: &freeze-1
        - check: write_downtime in 28s..33s
          because: {en: "producers wait for request.timeout.ms", zh: "生产者要等到 request.timeout.ms 超时"}
      kafka-acks-all: *freeze-1
      kafka-fsync: *freeze-1
      rocketmq-async: &freeze-2
        - check: write_downtime >= 84s
          because: {en: "no other server can take the writes", zh: "没有其他服务器可以接收写入"}
      rabbitmq-classic: *freeze-2
      rocketmq-sync-2m2s:
        - check: read_downtime >= 80s
          because: {en: "the NameServers list the frozen master for 120 s", zh: "卡住的 master 会在 NameServer 中保留 120 秒"}
      rocketmq-failover:
        - check: write_downtime < 80s
          because: {en: "the controller promotes a slave after a heartbeat timeout", zh: "心跳超时后 controller 提升一个 slave"}
      rabbitmq-mirrored:
        - check: write_downtime in 58s..78s
          because: {en: "a mirror is promoted only after net_ticktime", zh: "要等 net_ticktime 超时才提升镜像"}
      rabbitmq-quorum:
        - check: write_downtime <= 25s
          because: {en: "Raft has its own failure detector, and heartbeats move the clients", zh: "Raft 有自己的故障检测，客户端靠心跳切换节点"}

  isolated:
    title:
      en: "the leader is cut off from all but clients for 85 s"
      zh: "leader 与其他服务器断开 85 秒，客户端仍可访问"
    duration: 125s # RocketMQ's NameServers can drop the master shortly after the repair
    faults: [{name: partition, at: 3s..5s, duration: 85s, action: partition, selector: primary}]
    expect:
      kafka-acks-1:
        - check: lost > 0
          because: {en: "the old leader keeps acknowledging alone", zh: "旧 leader 继续独自确认消息"}
      kafka-acks-all: &isolated-2
        - check: lost == 0
          because: {en: "nothing is acknowledged without a replica", zh: "没有副本就不会确认"}
      kafka-fsync: *isolated-2
      rocketmq-sync-2m2s: *isolated-2
      rocketmq-async:
        - check: writes_stopped < 5s
          because: {en: "the master needs no other server", zh: "master 不依赖其他服务器"}
      rabbitmq-mirrored:
        - check: writes_stopped >= 58s
          because: {en: "confirms wait for every mirror until net_ticktime", zh: "确认要等所有镜像，直到 net_ticktime 超时"}
      rabbitmq-quorum:
        - check: writes_stopped <= 12s
          because: {en: "the majority elects a new leader", zh: "多数派选出新 leader"}
        - check: write_downtime >= 80s
          because: {en: "the producer on the isolated node waits for the repair", zh: "连接被隔离节点的生产者要等到分区恢复"}

  # A classic queue has no replica, so this case does not apply to it.
  replica:
    title: {en: "a follower dies for 45 s", zh: "一个从副本宕机 45 秒"}
    maxOtherSeeds: 4
    faults: [{name: crash, at: 3s..5s, duration: 45s, action: kill, selector: replica, optional: true}]
    expect:
      kafka-acks-1: &replica-1
        - check: write_downtime < 2s
          because: {en: "writes do not wait for replicas", zh: "写入不等待副本"}
      rocketmq-async: *replica-1
      kafka-acks-all: &replica-2
        - check: write_downtime in 6s..13s
          because: {en: "writes wait until the follower leaves the ISR", zh: "写入要等该 follower 被移出 ISR"}
      kafka-fsync: *replica-2
      rocketmq-sync-2m2s:
        - check: write_downtime >= 44s
          because: {en: "one master has no slave left, and gives no SEND_OK", zh: "其中一个 master 没有了 slave，不再返回 SEND_OK"}
      rocketmq-failover: &replica-4
        - check: write_downtime < 2s
          because: {en: "two replicas remain, and the crash is detected at once", zh: "还剩两个副本，且宕机被立即发现"}
      rabbitmq-mirrored: *replica-4
      rabbitmq-quorum: *replica-4

  # The pause lets every client refresh its routes between two restarts.
  rolling:
    title: {en: "all brokers restart in turn", zh: "逐台正常重启所有 broker"}
    maxOtherSeeds: 4
    duration: 145s
    operations: [{name: restart, at: 3s..5s, do: restart, selector: brokers, wait: ready, pause: 30s}]
    expect:
      kafka-acks-1: &rolling-1
        - check: write_downtime < 2s
          because: {en: "leadership moves as the server shuts down", zh: "服务器关闭时 leader 随即转移"}
      kafka-acks-all: *rolling-1
      kafka-fsync: *rolling-1
      rabbitmq-quorum: *rolling-1
      rocketmq-async: &rolling-2
        - check: write_downtime >= 3s
          because: {en: "writes wait for the one server that can take them", zh: "写入要等唯一可写的服务器重启"}
      rabbitmq-classic: *rolling-2

  # This aims at a race: the partition makes sure that the replicas are behind, as they are at a high load.
  destroyed:
    title:
      en: "the leader loses its disk, with replicas 0.5 s behind"
      zh: "副本落后 0.5 秒时 leader 连同磁盘损坏"
    show: loss
    maxOtherSeeds: 4
    duration: 12s
    streams: *unread
    faults:
      - {name: lag, at: 4.5s, duration: 1s, action: partition, selector: primary}
      - {name: wipe, at: 5s, action: wipe, selector: primary, permanent: true}
    expect:
      kafka-acks-1: &destroyed-1
        - check: lost > 0
          because: {en: "the replicas lack the last acknowledged messages", zh: "副本缺少最后确认的消息"}
      rocketmq-async: *destroyed-1
      rabbitmq-classic:
        - check: lost >= 40
          because: {en: "the queue had no replica", zh: "队列没有副本"}
      kafka-acks-all: &destroyed-3
        - check: lost == 0
          because: {en: "every acknowledged message is on another machine", zh: "每条已确认的消息都在另一台机器上"}
      kafka-fsync: *destroyed-3
      rocketmq-sync-2m2s: *destroyed-3
      rocketmq-failover: *destroyed-3
      rabbitmq-mirrored: *destroyed-3
      rabbitmq-quorum: *destroyed-3

  # This aims at a race too. RabbitMQ detects a partition after 60 to 75 s, and pause_minority misses one that heals within the next
  # 7 s; the restart then discards one side. The other brokers have long detected it by then.
  split:
    title:
      en: "isolated for 72 s, just past RabbitMQ's detection, then restarted"
      zh: "leader 被隔离 72 秒（刚过 RabbitMQ 的检测时间），随后重启"
    show: loss
    duration: 95s
    streams: *unread
    faults: [{name: partition, at: 3s..5s, duration: 72s, action: partition, selector: primary}]
    operations:
      - {at: 85s, do: restart, selector: broker-1, systems: [kafka-acks-1, kafka-acks-all, kafka-fsync]}
      - {at: 85s, do: restart, selector: broker-a-0, systems: [rocketmq-async, rocketmq-sync-2m2s, rocketmq-failover]}
      - {at: 85s, do: restart, selector: n1, systems: [rabbitmq-classic, rabbitmq-mirrored, rabbitmq-quorum]}
    # Two rows lose on some seeds: rabbitmq-mirrored, and rocketmq-failover, whose master since 5.4 acknowledges the sends that were
    # waiting for a slave when it drops that slave.
    expect:
      kafka-acks-1:
        - check: lost > 0
          because: {en: "the old leader truncates what it acknowledged alone", zh: "旧 leader 截断它独自确认的消息"}
      kafka-acks-all: &split-2
        - check: lost == 0
          because: {en: "nothing is acknowledged without a replica", zh: "没有副本就不会确认"}
      kafka-fsync: *split-2
      rocketmq-sync-2m2s: *split-2
      rabbitmq-quorum: *split-2
      rocketmq-async: &split-3
        - check: lost == 0
          because: {en: "without failover there is no second writer", zh: "没有故障转移，就不会出现第二个写入方"}
      rabbitmq-classic: *split-3

  # The range of times covers a whole period of the kernel's writeback.
  blackout:
    title: {en: "all brokers lose power", zh: "所有 broker 同时断电"}
    show: loss
    duration: 72s
    streams: *unread
    faults: [{name: blackout, at: 35s..65s, duration: 5s, action: power-loss, selector: brokers, mode: all}]
    # The other rows lose what was written since their last flush, which can be nothing.
    expect:
      kafka-fsync: &blackout-1
        - check: lost == 0
          because: {en: "messages are on disk before they are acknowledged", zh: "消息落盘后才确认"}
      rocketmq-failover:
        - check: lost <= 3
          because:
            en: "slaves acknowledge just before they flush, so an elected slave can lack each producer's last message"
            zh: "slave 先确认后刷盘，当选的 slave 可能缺少每个生产者的最后一条消息"
      rabbitmq-quorum: *blackout-1

  rate:
    title: {en: "the most messages of 1 KiB, Kafka and RocketMQ in batches", zh: "1 KiB 消息的最大吞吐量，Kafka 和 RocketMQ 批量发送"}
    show: rate
    maxOtherSeeds: 0
    duration: 600ms
    warmup: 300ms
    drain: {quiet: 2s}
    streams: [{name: orders, partitions: 12, producers: [{count: 6, rate: max}], consumers: [{count: 6}]}]
    # Each window is large enough to saturate the servers. A larger one only fills queues, or leaves the followers of acks=1 behind.
    systems:
      # The batches of Confluent's benchmark (https://github.com/confluentinc/openmessaging-benchmark).
      kafka-acks-1: {producer: {batch.size: 1048576, linger.ms: 10, maxInFlight: 1000}}
      kafka-acks-all: {producer: {maxInFlight: 6000}}
      # Batches, as RocketMQ's benchmark/BatchProducer.java sends them.
      rocketmq-async: {producer: {batchSize: 32, maxInFlight: 2000}}
      # Its limit is replication, in transfers of haTransferBatchSize (32 KiB).
      rocketmq-sync-2m2s: {producer: {maxInFlight: 4000}}
      # A prefetch of 100 to 300 "usually offers optimal throughput" (https://www.rabbitmq.com/docs/confirms).
      rabbitmq-classic: {producer: {maxInFlight: 200}, consumer: {prefetch: 300}}
    expect:
      kafka-acks-1: &rate-1
        - check: sustainable_throughput in 330000..391000
          because: {en: "every broker writes every message to a disk of 400 MB/s", zh: "每个 broker 都要把所有消息写入 400 MB/s 的磁盘"}
      kafka-acks-all: *rate-1
      kafka-fsync:
        - check: throughput < kafka-acks-all.sustainable_throughput
          because: {en: "each batch waits for an fsync on every replica", zh: "每个批次都要等所有副本 fsync"}
      rocketmq-failover:
        - check: throughput < rocketmq-async.sustainable_throughput
          because: {en: "sends wait for the disk and for both slaves", zh: "发送要等待刷盘和两个 slave"}
      rabbitmq-mirrored: &rate-4
        - check: throughput < rabbitmq-classic.throughput
          because: {en: "all three nodes handle every message", zh: "每条消息都要由三个节点处理"}
      rabbitmq-quorum: *rate-4
