# yaml-language-server: $schema=./scenario.schema.json
name: comparison
title:
  en: "Which of ten setups survives which failure, and are the fastest ones safe?"
  zh: "十种部署方式，各能承受哪些故障，最快的是否可靠？"
lesson:
  en: "Most outages last as long as a default timeout, which you can shorten. In split, destroyed and blackout, consumers read only at the end."
  zh: "中断时长大多取决于默认超时，可以调短。split、destroyed 和 blackout 中的消费者都到最后才开始消费。"
teaches: [M10, K02, R03, R04]
seeAlso: failover
hardware: cloud-ssd
maxOtherSeeds: 4

# Each broker has a cheap setup and its safest one. Every timeout is the default.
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
  # Two masters with one synchronous slave each, and synchronous flush.
  rocketmq-sync-2m2s:
    like: rocketmq-async
    brokerGroups: 2
    broker: {brokerRole: SYNC_MASTER, inSyncReplicas: 2, flushDiskType: SYNC_FLUSH}
    # Avoiding a failed broker is "the key to highly available sending" (docs/cn/design.md).
    producer: {sendLatencyFaultEnable: true}
  rocketmq-dledger: {model: rocketmq, version: "5.5", mode: dledger, slaves: 2, producer: {requireSendOK: true}}
  # Controller mode, with the settings that docs/en/controller/deploy.md gives against loss, and synchronous flush.
  rocketmq-failover:
    like: rocketmq-dledger
    mode: controller
    broker: {allAckInSyncStateSet: true, minInSyncReplicas: 2, flushDiskType: SYNC_FLUSH}

  rabbitmq-classic: {model: rabbitmq, version: "4.2", nodes: 3}
  # Mirrored queues ended with 3.13. With pause_minority, only one side of a partition is meant to run (https://www.rabbitmq.com/docs/3.13/partitions).
  rabbitmq-mirrored:
    like: rabbitmq-classic
    version: "3.13"
    broker: {cluster_partition_handling: pause_minority}
    policy: {ha-mode: all, ha-sync-mode: automatic}
  rabbitmq-quorum: {like: rabbitmq-classic, queue: {x-queue-type: quorum}}

# An ordinary load: messages of 1 KiB, three partitions, default buffers, and consumers that keep up.
duration: 70s
streams:
  - {name: orders, partitions: 3, producers: [{count: 3, rate: 10}], consumers: [{count: 3}]}

# Kafka's producers take the partitions in turn, as those of the other brokers do.
x-in-turn: &in-turn {producer: {route: each}}

# The consumers of the loss cases read nothing before the end, or a message could be consumed before it is destroyed.
x-late: &late [{start: drain, consumeFromWhere: CONSUME_FROM_FIRST_OFFSET}]

x-checks:
  - &kept
    check: lost == 0
    because: {en: "a replica or a disk that survives has every acknowledged message", zh: "每条已确认的消息都在幸存的副本或磁盘上"}
  - &delivered
    check: skipped == 0
    because: {en: "consumers resume where they stopped", zh: "消费者从中断处继续消费"}
  - &stalled
    check: write_outage >= 3s
    because: {en: "only a timeout reveals a silent server", zh: "无响应的服务器只能靠超时发现"}

expect:
  all: [corrupted == 0]

cases:
  # At this load the replicas have every message. `destroyed` shows what is lost if they are behind.
  crash:
    label: {en: "leader killed", zh: "进程崩溃"}
    title: {en: "a leader's process is killed for 45 s", zh: "主节点的进程被杀死 45 秒"}
    faults: [{name: crash, at: 3s..5s, duration: 45s, action: kill, selector: primary}]
    models: {kafka: *in-turn}
    expect:
      kafka-acks-1:
        - check: write_outage in 6s..13s
          because: {en: "a new leader is elected when the 9 s broker session expires", zh: "9 秒的 broker 会话过期后选出新 leader"}
      kafka-acks-all: &crash-kafka
        - check: write_outage in 6s..13s
          because: {en: "a new leader is elected when the 9 s broker session expires", zh: "9 秒的 broker 会话过期后选出新 leader"}
        - check: failed_sends == 0
          because: {en: "the producer retries for delivery.timeout.ms", zh: "生产者在 delivery.timeout.ms 内持续重试"}
        - *kept
        - *delivered
      kafka-fsync: *crash-kafka
      rocketmq-async:
        - check: writes_stopped >= 44s
          because: {en: "no slave is promoted", zh: "slave 不会被提升"}
      rocketmq-sync-2m2s:
        - *delivered
        - check: writes_stopped < 3s
          because: {en: "the other master takes the writes", zh: "另一个 master 接收写入"}
        - *kept
      rocketmq-dledger: &crash-promoted
        - check: write_outage < 44s
          because: {en: "a slave is promoted, and producers find it at a route refresh", zh: "slave 被提升，生产者刷新路由后找到它"}
        - check: failed_sends > 0
          because: {en: "the producer gives up after three attempts", zh: "生产者尝试三次后放弃"}
        - *kept
      rocketmq-failover: *crash-promoted
      rabbitmq-classic:
        - check: write_outage >= 44s
          because: {en: "each queue exists on one node only", zh: "每个队列只存在于一个节点上"}
      rabbitmq-mirrored: &crash-rabbitmq
        - check: write_outage < 2s
          because: {en: "the closed connections reveal the crash at once", zh: "连接断开，宕机被立即发现"}
        - *kept
        - *delivered
      rabbitmq-quorum: *crash-rabbitmq

  # This fault and the next outlast the NameServers' 120 s and a route refresh.
  dead:
    label: {en: "machine dies", zh: "整机宕机"}
    title: {en: "a leader's machine is without power for 170 s", zh: "主节点所在的机器断电 170 秒"}
    duration: 215s
    boot: {os: 1s}
    faults: [{name: dead, at: 3s..5s, duration: 170s, action: power-loss, crash: all, selector: primary}]
    models:
      kafka: *in-turn
      # Without this, the column would show a trait of one client library: a publish that blocks on a full socket ignores the heartbeat.
      rabbitmq: &interruptible {producer: {interrupt_blocked_publish: true}}
    allowProblems: {rocketmq-async: [skipped, discarded]}
    expect:
      kafka-acks-1:
        - check: write_outage in 28s..33s
          because: {en: "producers wait for request.timeout.ms", zh: "生产者要等到 request.timeout.ms 超时"}
      kafka-acks-all: &dead-kafka
        - check: write_outage in 28s..33s
          because: {en: "producers wait for request.timeout.ms", zh: "生产者要等到 request.timeout.ms 超时"}
        - *kept
        - *delivered
      kafka-fsync: *dead-kafka
      rocketmq-async:
        - check: writes_stopped >= 169s
          because: {en: "no slave is promoted", zh: "slave 不会被提升"}
      rocketmq-sync-2m2s:
        - *stalled
        - check: writes_stopped < 4s
          because:
            en: "the other master takes the writes, at the latest after a send timeout of 3 s"
            zh: "最迟在 3 秒发送超时后，另一个 master 接收写入"
        - *kept
      rocketmq-dledger: &dead-promoted
        - *stalled
        - check: write_outage < 169s
          because: {en: "a slave is promoted, and producers find it at a route refresh", zh: "slave 被提升，生产者刷新路由后找到它"}
        - *kept
      rocketmq-failover: *dead-promoted
      rabbitmq-classic:
        - check: write_outage >= 169s
          because: {en: "each queue exists on one node only", zh: "每个队列只存在于一个节点上"}
      rabbitmq-mirrored:
        - check: writes_stopped in 45s..80s
          because: {en: "confirms wait for every mirror until net_ticktime", zh: "确认要等所有镜像，直到 net_ticktime 超时"}
        - *kept
      rabbitmq-quorum:
        - check: writes_stopped <= 12s
          because: {en: "the majority elects a new leader", zh: "多数派选出新 leader"}
        - check: write_outage in 60s..125s
          because: {en: "the dead node's producer waits for missed heartbeats", zh: "连接宕机节点的生产者要等到心跳超时"}
        - *kept
        - *delivered

  isolated:
    label: {en: "leader cut off", zh: "网络隔离"}
    title: {en: "only clients can reach a leader for 170 s", zh: "主节点与其他服务器断开 170 秒，客户端仍可访问"}
    duration: 240s # a master registers again within 30 s, and clients refresh their routes within 30 s more
    faults: [{name: partition, at: 3s..5s, duration: 170s, action: partition, selector: primary}]
    models: {kafka: *in-turn}
    allowProblems: {rocketmq-failover: [skipped, discarded]}
    expect:
      kafka-acks-1:
        - check: read_outage >= 3s
          because: {en: "the high watermark waits for the followers", zh: "高水位要等待 follower"}
        - check: lost > 0
          because: {en: "the old leader keeps acknowledging alone", zh: "旧 leader 继续独自确认消息"}
      kafka-acks-all: &isolated-kafka
        - check: write_outage in 28s..33s
          because: {en: "producers wait for request.timeout.ms", zh: "生产者要等到 request.timeout.ms 超时"}
        - *kept
        - *delivered
      kafka-fsync: *isolated-kafka
      rocketmq-async:
        - *stalled
        - check: writes_stopped < 120s
          because: {en: "the master takes writes until the NameServers drop it", zh: "在被 NameServer 摘除之前，master 仍接收写入"}
        - *kept
      rocketmq-sync-2m2s:
        - *stalled
        - *delivered
        - check: writes_stopped < 4s
          because:
            en: "the other master takes the writes, at the latest after a send timeout of 3 s"
            zh: "最迟在 3 秒发送超时后，另一个 master 接收写入"
        - *kept
      rocketmq-dledger:
        - *stalled
        - check: write_outage < 169s
          because: {en: "a slave is promoted, and producers find it at a route refresh", zh: "slave 被提升，生产者刷新路由后找到它"}
        - *kept
      rocketmq-failover:
        - *stalled
        - check: lost <= 30
          because:
            en: "since 5.4, a master that drops its slaves can acknowledge the sends of the last 3 s, which were waiting for them"
            zh: "从 5.4 起，master 移除 slave 时可能确认最近 3 秒内正在等待它们的发送"
      rabbitmq-classic:
        - check: write_outage >= 169s
          because: {en: "each queue exists on one node only", zh: "每个队列只存在于一个节点上"}
      rabbitmq-mirrored:
        - check: writes_stopped in 45s..80s
          because: {en: "confirms wait for every mirror until net_ticktime", zh: "确认要等所有镜像，直到 net_ticktime 超时"}
      rabbitmq-quorum:
        - check: writes_stopped <= 12s
          because: {en: "the majority elects a new leader", zh: "多数派选出新 leader"}
        - check: write_outage >= 169s
          because: {en: "the producer on the isolated node stays connected to it", zh: "连接被隔离节点的生产者不会切换节点"}
        - *kept
        - *delivered

  # The pause lets every client refresh its routes between two restarts.
  rolling:
    label: {en: "rolling restart", zh: "滚动重启"}
    title: {en: "all brokers restart in turn", zh: "逐台正常重启所有 broker"}
    maxOtherSeeds: 2
    duration: 170s
    operations: [{name: restart, at: 3s..5s, do: restart, selector: brokers, wait: ready, pause: 30s}]
    models: {kafka: *in-turn}
    expect:
      kafka-acks-1: &rolling-quick
        - check: write_outage < 2s
          because: {en: "leadership moves as the server shuts down", zh: "服务器关闭时 leader 随即转移"}
      rabbitmq-mirrored: *rolling-quick
      kafka-acks-all: &rolling-safe
        - check: write_outage < 2s
          because: {en: "leadership moves as the server shuts down", zh: "服务器关闭时 leader 随即转移"}
        - *kept
        - *delivered
      kafka-fsync: *rolling-safe
      rabbitmq-quorum: *rolling-safe
      rocketmq-async: &rolling-single
        - check: write_outage >= 3s
          because: {en: "writes wait for the one server that can take them", zh: "写入要等唯一可写的服务器重启"}
      rabbitmq-classic: *rolling-single
      rocketmq-sync-2m2s:
        - *delivered
        - check: writes_stopped < 4s
          because:
            en: "the other master takes the writes, at the latest after a send timeout of 3 s"
            zh: "最迟在 3 秒发送超时后，另一个 master 接收写入"
        - *kept
      rocketmq-dledger: &rolling-promoted
        - check: write_outage >= 3s
          because: {en: "producers find the new master only at a route refresh", zh: "生产者刷新路由后才能找到新 master"}
        - *kept
      rocketmq-failover: *rolling-promoted

  # This aims at a race. RabbitMQ detects a partition after 60 to 75 s, and pause_minority misses one that heals within the next
  # 7 s; the restart then discards one side. The other brokers have long detected it by then.
  split:
    label: {en: "cut off, restarted", zh: "隔离后重启"}
    title:
      en: "a leader is cut off for 72 s, just past RabbitMQ's detection, and then restarts"
      zh: "leader 被隔离 72 秒（刚过 RabbitMQ 的检测时间），随后重启"
    show: loss
    duration: 135s
    maxOtherSeeds: 2
    streams: [{name: orders, messageSize: 4KiB, producers: [{count: 3, rate: 10}], consumers: *late}]
    models: &small-buffer {rabbitmq: {consumer: {prefetch: 2}}}
    faults: [{name: partition, at: 3s..5s, duration: 72s, action: partition, selector: primary}]
    operations:
      - {at: 85s, do: restart, selector: broker-1, models: [kafka]}
      - {at: 85s, do: restart, selector: broker-a-0, models: [rocketmq]}
      - {at: 85s, do: restart, selector: n1, models: [rabbitmq]}
    allowProblems: {rocketmq-failover: [lost], rabbitmq-mirrored: [lost]}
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
      rocketmq-dledger: *split-2
      rabbitmq-quorum: *split-2
      rocketmq-async: &split-3
        - check: lost == 0
          because: {en: "without failover there is no second writer", zh: "没有故障转移，就不会出现第二个写入方"}
      rabbitmq-classic: *split-3

  # This aims at a race too: the partition makes sure that the replicas are behind, as they are at a high load.
  destroyed:
    label: {en: "disk lost", zh: "磁盘损毁"}
    title: {en: "a leader is destroyed with its disk, with replicas 2 s behind", zh: "副本落后 2 秒时，主节点连同磁盘损毁"}
    show: loss
    maxOtherSeeds: 2
    duration: 165s # RocketMQ's producers try the dead master until it has left their routes
    streams: [{name: orders, partitions: 3, producers: [{count: 3, rate: 10}], consumers: *late}]
    faults:
      - {name: lag, at: 5s, duration: 3s, action: partition, selector: primary}
      - {name: wipe, at: 7s, action: wipe, selector: primary, permanent: true}
    models: {kafka: *in-turn, rabbitmq: *interruptible}
    allowProblems: {rocketmq-async: [writes-unrecovered], rabbitmq-classic: [writes-unrecovered]}
    expect:
      kafka-acks-1: &destroyed-behind
        - check: lost > 0
          because: {en: "the replicas lack the last acknowledged messages", zh: "副本缺少最后确认的消息"}
      rocketmq-async: *destroyed-behind
      rabbitmq-classic:
        - check: lost > 0
          because: {en: "the queue had no replica", zh: "队列没有副本"}
      kafka-acks-all: &safe
        - *kept
        - *delivered
      kafka-fsync: *safe
      rocketmq-sync-2m2s: *safe
      rocketmq-dledger: *safe
      rocketmq-failover: *safe
      rabbitmq-mirrored: *safe
      rabbitmq-quorum: *safe

  # `crash: all` asks what the broker guarantees, and not what the kernel happened to write. The burst finds windows of a few milliseconds.
  blackout:
    label: {en: "all lose power", zh: "全部断电"}
    title: {en: "all brokers lose power and unflushed data, with messages of 8 KiB", zh: "所有 broker 同时断电并丢失未刷盘的数据，消息为 8 KiB"}
    show: loss
    duration: 125s # the machines boot for 30 s, and clients then need an election and a route refresh
    streams:
      - name: orders
        partitions: 3
        messageSize: 8KiB # RabbitMQ 3.13 flushes messages below 4 KiB before it confirms them
        producers: [{count: 3, rate: [{from: 0s, rate: 10}, {from: 44s, rate: 500}, {from: 45s, rate: 10}]}]
        consumers: *late
    faults: [{name: blackout, at: 44.8s..45s, duration: 1s, action: power-loss, crash: all, selector: brokers, mode: all}]
    models: {kafka: *in-turn, rabbitmq: *interruptible}
    expect:
      kafka-acks-1: &blackout-cached
        - check: lost > 0
          because: {en: "messages are acknowledged from the page cache", zh: "消息还在 page cache 中就被确认"}
      kafka-acks-all: *blackout-cached
      rabbitmq-classic: *blackout-cached
      rabbitmq-mirrored: *blackout-cached
      rocketmq-async:
        - check: lost <= 300
          because: {en: "the master flushes every 500 ms", zh: "master 每 500 毫秒刷盘一次"}
      rocketmq-dledger: &blackout-window
        - check: lost <= 15
          because: {en: "replicas acknowledge a few milliseconds before they flush", zh: "副本先确认，几毫秒后才刷盘"}
      rocketmq-failover: *blackout-window
      kafka-fsync: *safe
      rocketmq-sync-2m2s: *safe
      rabbitmq-quorum: *safe

  # The next four cases tell what safety costs. docs/reference/cells.md has such figures from real brokers.
  send:
    label: {en: "latency", zh: "延迟"}
    title: {en: "the median time of a send, with one message in flight", zh: "只有一条消息在途时，单次发送耗时的中位数"}
    show: latency
    maxOtherSeeds: 0
    duration: 600ms
    warmup: 200ms
    drain: {quiet: 2s}
    streams: [{name: orders, partitions: 12, producers: [{rate: max, maxInFlight: 1}], consumers: [{count: 6}]}]
    models:
      kafka: {producer: {linger.ms: 0}} # the default of 5 ms would hide the round trips
    expect:
      kafka-acks-all:
        - check: p50 > kafka-acks-1.p50
          because: {en: "a send waits for the followers", zh: "发送要等待 follower"}
      kafka-fsync:
        - check: p50 > 20ms
          because: {en: "the leader and then the followers flush five times", zh: "leader 和 follower 先后各刷盘五次"}
      rocketmq-sync-2m2s: &send-flushed
        - check: p50 > rocketmq-dledger.p50
          because: {en: "a flush takes longer than a round trip to a replica", zh: "一次刷盘比到副本的一次往返更慢"}
      rocketmq-failover: *send-flushed
      rocketmq-dledger:
        - check: p50 > rocketmq-async.p50
          because: {en: "a send waits for a majority", zh: "发送要等待多数派"}
      rabbitmq-mirrored: &send-rabbitmq
        - check: p50 > rabbitmq-classic.p50
          because: {en: "a confirm waits for replicas and a flush", zh: "发布确认要等待副本和刷盘"}
      rabbitmq-quorum: *send-rabbitmq

  traffic:
    onRequest: true
    label: {en: "traffic", zh: "网络流量"}
    title: {en: "the bytes that servers send for each byte produced, at 600 messages/s", zh: "每秒 600 条时，每生产 1 字节，服务器发出的字节数"}
    show: traffic
    maxOtherSeeds: 0
    duration: 2s
    warmup: 1s
    drain: {quiet: 2s}
    streams: [{name: orders, partitions: 12, producers: [{count: 6, rate: 600}], consumers: [{count: 6}]}]
    expect:
      all:
        - corrupted == 0
        - check: traffic > 1
          because: {en: "each message goes at least to a consumer", zh: "每条消息至少要发给一个消费者"}
      kafka-acks-all: &traffic-kafka
        - check: traffic in 3..4.5
          because: {en: "each message goes to two followers and a consumer", zh: "每条消息要发给两个 follower 和一个消费者"}
      kafka-acks-1: *traffic-kafka
      rabbitmq-mirrored:
        - check: traffic > rabbitmq-quorum.traffic
          because: {en: "each mirror gets a message twice: from the channel and through the ring", zh: "每个镜像会收到两份消息：一份来自 channel，一份来自环"}

  # Each call sends one message. There are enough producers and messages in flight for the servers to be the limit; more only fill queues.
  top:
    label: {en: "throughput", zh: "吞吐量"}
    title:
      en: "what one master or cluster sustains, with default batching"
      zh: "单个 master 或集群的可持续吞吐量，批量参数取默认值"
    show: rate
    maxOtherSeeds: 0
    duration: 1s
    warmup: 600ms
    drain: {quiet: 2s}
    models:
      # With acks=all, a broker answers one request of a connection at a time, so six producers would wait for round trips.
      kafka:
        streams: [{name: orders, partitions: 12, producers: [{count: 24, rate: max}], consumers: [{count: 6}]}]
        producer: {maxInFlight: 750}
      rocketmq:
        streams: &six [{name: orders, partitions: 12, producers: [{count: 6, rate: max}], consumers: [{count: 6}]}]
        producer: {maxInFlight: 400}
      # A prefetch of 100 to 300 "usually offers optimal throughput" (https://www.rabbitmq.com/docs/confirms).
      rabbitmq: {streams: *six, producer: {maxInFlight: 200}, consumer: {prefetch: 300}}
    systems:
      kafka-fsync: {producer: {maxInFlight: 50}} # a longer queue would take seconds to settle
      rocketmq-sync-2m2s: {brokerGroups: 1}
    expect: &rates
      kafka-acks-1: &rate-kafka
        - check: sustainable_throughput <= 390625
          because: {en: "every broker writes every message to a disk of 400 MB/s", zh: "每个 broker 都要把所有消息写入 400 MB/s 的磁盘"}
        - check: sustainable_throughput > rabbitmq-classic.throughput
          because: {en: "a log takes less work for each message than a queue", zh: "日志处理每条消息的开销比队列小"}
      kafka-acks-all: *rate-kafka
      kafka-fsync:
        - check: throughput < rabbitmq-quorum.throughput
          because: {en: "each small batch waits for an fsync on every replica", zh: "每个小批次都要等所有副本 fsync"}
      rocketmq-async: &rate-rocketmq
        - check: sustainable_throughput > rabbitmq-classic.throughput
          because: {en: "a log takes less work for each message than a queue", zh: "日志处理每条消息的开销比队列小"}
      rocketmq-sync-2m2s: *rate-rocketmq
      rocketmq-dledger: &rate-failover
        - check: throughput < rocketmq-async.throughput
          because: {en: "sends wait for replicas", zh: "发送要等待副本"}
      rocketmq-failover: *rate-failover
      rabbitmq-mirrored: &rate-rabbitmq
        - check: throughput < rabbitmq-classic.throughput
          because: {en: "all three nodes handle every message", zh: "每条消息都要由三个节点处理"}
      rabbitmq-quorum: *rate-rabbitmq

  # The case `rate`, for the one setup whose throughput it changes more than fivefold. The summary table has it in a line below `top`.
  batched:
    label: {en: "large batches", zh: "加大批量"}
    title: {en: "the most messages of 1 KiB, in batches of up to 1 MiB", zh: "1 KiB 消息的可持续吞吐量，每批最大 1 MiB"}
    only: [kafka-fsync]
    show: rate
    maxOtherSeeds: 0
    duration: 500ms
    warmup: 200ms
    drain: {quiet: 2s}
    streams: [{name: orders, partitions: 12, producers: [{count: 6, rate: max}], consumers: [{count: 6}]}]
    # The batches of Confluent's benchmark (https://github.com/confluentinc/openmessaging-benchmark).
    models: {kafka: &large-batches {producer: {batch.size: 1048576, linger.ms: 10, maxInFlight: 4000}}}
    expect:
      kafka-fsync:
        - check: sustainable_throughput > 25000
          because: {en: "one fsync covers a large batch", zh: "一次 fsync 覆盖一个大批次"}

  # The other cases run on request. These two measure whole setups for 0.3 s, so their rates have not settled.
  unbatched:
    onRequest: true
    label: {en: "default batches", zh: "默认批量"}
    title: {en: "the most messages of 1 KiB, one for each call, with default batching", zh: "1 KiB 消息的可持续吞吐量，逐条发送，批量参数取默认值"}
    show: rate
    maxOtherSeeds: 0
    duration: 2500ms
    warmup: 2200ms
    drain: {quiet: 2s}
    # kafka-fsync takes 2 s to settle. The first rate saturates it, and costs the other rows little.
    streams:
      - {name: orders, partitions: 12, producers: [{count: 6, rate: [{from: 0s, rate: 12000}, {from: 2s, rate: max}]}], consumers: [{count: 6}]}
    models:
      kafka: {producer: {maxInFlight: 1500}}
      rocketmq: {producer: {maxInFlight: 400}}
      rabbitmq: &pipelined {producer: {maxInFlight: 200}, consumer: {prefetch: 300}}
    allowProblems: {kafka-fsync: [failed-without-fault]}
    expect: *rates

  rate:
    onRequest: true
    label: {en: "large batches", zh: "加大批量"}
    title: {en: "the most messages of 1 KiB, in large batches where the client has them", zh: "1 KiB 消息的可持续吞吐量，客户端支持时使用大批量"}
    show: rate
    maxOtherSeeds: 0
    duration: 500ms
    warmup: 200ms
    drain: {quiet: 2s}
    streams: [{name: orders, partitions: 12, producers: [{count: 6, rate: max}], consumers: [{count: 6}]}]
    models:
      kafka: *large-batches
      # Batches, as RocketMQ's benchmark/BatchProducer.java sends them. DLedger gains nothing from them: each message is an entry
      # (DLedgerServer.handleAppend), which is pushed alone (enableBatchPush=false).
      rocketmq: {producer: {batchSize: 32, maxInFlight: 2000}}
      rabbitmq: *pipelined
    expect:
      kafka-fsync:
        - check: throughput > rabbitmq-quorum.throughput
          because: {en: "one fsync covers a large batch", zh: "一次 fsync 覆盖一个大批次"}
      kafka-acks-1: *rate-kafka
      kafka-acks-all: *rate-kafka
      rocketmq-async: *rate-rocketmq
      rocketmq-sync-2m2s: *rate-rocketmq
      rocketmq-dledger: *rate-failover
      rocketmq-failover: *rate-failover
      rabbitmq-mirrored: *rate-rabbitmq
      rabbitmq-quorum: *rate-rabbitmq

  # The remaining failures have one partition. A backlog and small buffers keep the consumers reading from the cluster
  # when the fault begins, so a slave that serves reads shows.
  freeze:
    onRequest: true
    label: {en: "leader hangs", zh: "进程卡死"}
    title: {en: "the leader hangs for 85 s", zh: "leader 卡住 85 秒"}
    duration: 105s
    streams: &backlog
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
    models: *small-buffer
    faults: [{name: freeze, at: 3s..5s, duration: 85s, action: pause, selector: primary}]
    allowProblems: {rabbitmq-mirrored: [stuck]}
    expect:
      kafka-acks-1: &freeze-1
        - check: write_outage in 28s..63s
          because:
            en: "producers wait for request.timeout.ms, and twice if they then ask the frozen broker for metadata"
            zh: "生产者要等到 request.timeout.ms 超时；如果随后又向卡住的 broker 请求元数据，则要等两次"
      kafka-acks-all: *freeze-1
      kafka-fsync: *freeze-1
      rocketmq-async: &freeze-2
        - check: write_outage >= 84s
          because: {en: "no other server can take the writes", zh: "没有其他服务器可以接收写入"}
      rabbitmq-classic: *freeze-2
      rocketmq-sync-2m2s:
        - check: read_outage >= 80s
          because: {en: "the NameServers list the frozen master for 120 s", zh: "卡住的 master 会在 NameServer 中保留 120 秒"}
      rocketmq-dledger:
        - check: write_outage < 80s
          because: {en: "a slave is promoted, and producers find it at a route refresh", zh: "slave 被提升，生产者刷新路由后找到它"}
      rocketmq-failover:
        - check: write_outage >= 84s
          because: {en: "the remaining slave waits for a handshake with the frozen master", zh: "剩下的 slave 一直等待与卡住的 master 握手"}
      rabbitmq-mirrored:
        - check: writes_stopped in 58s..78s
          because: {en: "a mirror is promoted only after net_ticktime", zh: "要等 net_ticktime 超时才提升镜像"}
      rabbitmq-quorum:
        - check: writes_stopped <= 12s
          because: {en: "the majority elects a new leader", zh: "多数派选出新 leader"}

  # A classic queue has no replica, so this case does not apply to it.
  replica:
    onRequest: true
    label: {en: "follower killed", zh: "从节点崩溃"}
    title: {en: "a follower dies for 45 s", zh: "一个从副本宕机 45 秒"}
    streams: *backlog
    models: *small-buffer
    faults: [{name: crash, at: 3s..5s, duration: 45s, action: kill, selector: replica, optional: true}]
    expect:
      kafka-acks-1: &replica-1
        - check: write_outage < 2s
          because: {en: "writes do not wait for replicas", zh: "写入不等待副本"}
      rocketmq-async: *replica-1
      kafka-acks-all: &replica-2
        - check: write_outage in 6s..13s
          because: {en: "writes wait until the follower leaves the ISR", zh: "写入要等该 follower 被移出 ISR"}
      kafka-fsync: *replica-2
      rocketmq-sync-2m2s:
        - check: write_outage >= 3s
          because: {en: "one master has no slave left, and gives no SEND_OK", zh: "其中一个 master 没有了 slave，不再返回 SEND_OK"}
        - check: write_downtime > 2 * write_outage
          because: {en: "that master stays in the route, so producers try it again and again", zh: "该 master 仍在路由中，生产者会反复尝试它"}
      rocketmq-failover: &replica-4
        - check: write_outage < 2s
          because: {en: "two replicas remain, and the crash is detected at once", zh: "还剩两个副本，且宕机被立即发现"}
      rocketmq-dledger: *replica-4
      rabbitmq-mirrored: *replica-4
      rabbitmq-quorum: *replica-4
