# yaml-language-server: $schema=./scenario.schema.json
name: replica-crash
title: {en: "A follower, slave or mirror is killed", zh: "follower、slave 或镜像被强制终止"}
lesson:
  en: >-
    The crash of a replica can stall writes even though it serves no clients. With acks=all, Kafka waits until the
    controller removes the follower from the ISR, which takes as long as a leader failover; acks=1 is unaffected. A
    SYNC_MASTER waits once for up to 3 s and then returns SLAVE_NOT_AVAILABLE, which means that the message is stored
    on the master only. RabbitMQ continues at once.
  zh: >-
    副本虽然不对外提供服务，宕机时也可能阻塞写入。acks=all 时，Kafka 要等 controller 把该 follower 移出 ISR，耗时与 leader 切换相当；acks=1 的写入不受影响。SYNC_MASTER 会先等待最多 3 秒，之后返回 SLAVE_NOT_AVAILABLE，表示消息只保存在 master 上。RabbitMQ 则会立即恢复。
teaches: [K01, K14, R02, R05, R54]
seed: 9
duration: 60s
workload:
  topics: 1
  partitionsPerTopic: 1
  messageSize: 1KiB
  producersPerTopic: 2
  producerRate: 100
  consumersPerTopic: 1
hardware: cloud-ssd
systems:
  kafka:
    version: "3.9"
    brokers: 3
    coordination: zookeeper
    controller: broker-1
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  kafka-acks1: {like: kafka, producer: {acks: 1}}
  rocketmq:
    version: "4.9"
    mode: classic
    brokerGroups: 1
    slaves: 1
    broker: {brokerRole: SYNC_MASTER, flushDiskType: ASYNC_FLUSH}
  rocketmq-async: {like: rocketmq, broker: {brokerRole: ASYNC_MASTER}}
  rabbitmq-mirrored:
    model: rabbitmq
    version: "3.12"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    policy: {ha-mode: all, ha-sync-mode: automatic}
    broker: {cluster_partition_handling: pause_minority}
    producer: {confirms: true, delivery_mode: 2}
faults:
  - name: crash
    at: 10s..12s
    duration: 30s
    action: kill
    selector: replica
expect:
  all: [corrupted == 0, phantom == 0, lost == 0]
  kafka:
    - check: write_outage in 11s..22s
      because:
        en: "acks=all waits until the crashed follower is removed from the ISR"
        zh: "acks=all 要等宕机的 follower 被移出 ISR"
  kafka-acks1:
    - check: write_outage <= 1s
      because: {en: "the leader acknowledges without waiting for followers", zh: "leader 不等待 follower 就确认"}
    - check: read_outage in 11s..22s
      because:
        en: "the high watermark advances only with all in-sync replicas"
        zh: "高水位要等所有同步副本复制后才能推进"
  rocketmq:
    - check: write_outage <= 4s
      because:
        en: "the master waits once for slaveTimeout (3 s), then stores messages without the slave"
        zh: "master 只等待一次 slaveTimeout（3 秒），之后不再等 slave，直接保存消息"
    - check: send_status.SLAVE_NOT_AVAILABLE >= 2000
      because:
        en: "for 30 s, 100 messages/s are stored on the master only, and each response says so"
        zh: "30 秒内每秒 100 条消息只保存在 master 上，每个响应都会返回该状态"
  rocketmq-async:
    - check: write_outage <= 1s
      because: {en: "the master does not wait for the slave", zh: "master 不等待 slave"}
  rabbitmq-mirrored:
    - check: write_outage < 3s
      because: {en: "the mirror is removed as soon as its connection closes", zh: "连接关闭后，该镜像立即被移除"}
