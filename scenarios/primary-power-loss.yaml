# yaml-language-server: $schema=./scenario.schema.json
name: primary-power-loss
title: {en: "The primary's machine loses power and restarts", zh: "主节点所在机器断电后重启"}
lesson:
  en: >-
    A power loss closes no connections, so clients have to wait for their timeouts and servers for failure detection.
    Kafka producers stall for 30 s (request.timeout.ms), although a new leader is elected within 20 s. RabbitMQ
    detects the failure after net_ticktime. Messages that were acknowledged before they were flushed or replicated are
    lost; SYNC_FLUSH prevents this in RocketMQ, and acks=all with several replicas does in Kafka.
  zh: >-
    机器断电时连接不会关闭，客户端只能等待超时，服务端只能依靠故障检测。Kafka 在 20 秒内就能选出新 leader，生产者却要阻塞 30 秒（request.timeout.ms）；RabbitMQ 要经过 net_ticktime 才能发现故障。既未刷盘也未复制就已确认的消息会丢失：RocketMQ 可以用 SYNC_FLUSH 避免，Kafka 可以用多副本加 acks=all 避免。
teaches: [K05, R02, R03, B02]
seed: 11
duration: 90s
streams:
  - name: t0
    partitions: 1
    messageSize: 1KiB
    producers: [{count: 2, rate: 30}]
    consumers: [{start: drain}]        # consume only at the end: a consumed message would not count as lost
hardware: cloud-ssd
systems:
  kafka:
    version: "3.9"
    brokers: 3
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  kafka-one-copy: {like: kafka, topic: {replication.factor: 1, min.insync.replicas: 1}}
  kafka-one-copy-flush: {like: kafka-one-copy, topic: {flush.messages: 1}}
  rocketmq-one-copy:
    model: rocketmq
    version: "4.9"
    mode: classic
    brokerGroups: 1
    slaves: 0
    broker: {brokerRole: ASYNC_MASTER, flushDiskType: ASYNC_FLUSH}
  rocketmq-one-copy-sync-flush: {like: rocketmq-one-copy, broker: {flushDiskType: SYNC_FLUSH}}
  rabbitmq-mirrored:
    model: rabbitmq
    version: "3.12"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    policy: {ha-mode: all, ha-sync-mode: automatic}
    broker: {cluster_partition_handling: pause_minority}
    producer: {confirms: true, delivery_mode: 2}
  rabbitmq-tick-10: {like: rabbitmq-mirrored, broker: {net_ticktime: 10}}
faults:
  - name: dark
    at: 20s..24s
    duration: 10s
    action: power-loss
    crash: all
    selector: primary
expect:
  all: [corrupted == 0, phantom == 0]
  kafka:
    - check: lost == 0
      because:
        en: "the other two in-sync replicas have the messages in their page caches"
        zh: "另外两个同步副本的页缓存中还有这些消息"
    - check: write_outage in 25s..36s
      because:
        en: "request.timeout.ms (30 s) is longer than the 12 to 20 s until the election"
        zh: "request.timeout.ms（30 秒）比选举所需的 12 到 20 秒更长"
  kafka-one-copy:
    - check: lost in 570..750
      because:
        en: "all messages since the start are lost: Kafka does not flush, and the kernel writes back only after 30 s"
        zh: "从开始以来的消息全部丢失：Kafka 不主动刷盘，而内核 30 秒后才回写"
    - check: lost.unsynced-page-cache == lost
      because: {en: "the only replica had the messages only in the page cache", zh: "唯一副本上的消息只在页缓存中"}
  kafka-one-copy-flush:
    - check: lost == 0
      because: {en: "flush.messages=1 flushes before the acknowledgement", zh: "flush.messages=1 会在确认之前刷盘"}
    - check: fsyncs >= 10 * kafka-one-copy.fsyncs
      because: {en: "every append needs an fsync", zh: "每次追加都需要一次 fsync"}
  rocketmq-one-copy:
    - check: lost.unsynced-page-cache == lost
      because:
        en: "the only replica had the messages only in the page cache, which is flushed every 500 ms"
        zh: "唯一副本上的消息只在页缓存中，每 500 毫秒才刷盘一次"
    - check: lost > 0
      seed: 11  # a power loss just after a flush loses nothing
      because: {en: "SEND_OK is returned before the flush", zh: "刷盘之前就返回了 SEND_OK"}
    - check: lost <= 31
      because:
        en: "half a second at 30 messages/s is unflushed, plus the threshold of 4 pages"
        zh: "未刷盘的数据为半秒（每秒 30 条），再加上不足 4 页的部分"
  rocketmq-one-copy-sync-flush:
    - check: lost == 0
      because: {en: "SEND_OK is returned after the flush", zh: "刷盘之后才返回 SEND_OK"}
  rabbitmq-mirrored:
    - check: lost == 0
      because: {en: "a message is confirmed only when every mirror has it", zh: "所有镜像都收到消息后才会确认"}
    - check: writes_stopped in 40s..60s
      because:
        en: "a power loss is detected after net_ticktime (60 to 75 s), or when the machine is back"
        zh: "断电要经过 net_ticktime（60 到 75 秒）或等机器恢复后才会被发现"
  rabbitmq-tick-10:
    - check: writes_stopped <= 25s
      because: {en: "the failure is detected after 10 to 12.5 s", zh: "10 到 12.5 秒后检测到故障"}
