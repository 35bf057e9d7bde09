# yaml-language-server: $schema=./scenario.schema.json
name: failover
title: {en: "The server that takes the writes crashes and returns 45 s later", zh: "负责写入的服务器宕机，45 秒后恢复"}
lesson:
  en: >-
    Kafka elects a new leader, and a mirrored queue promotes a mirror. RocketMQ reads from the slave, but cannot
    write. A classic queue is unavailable until its node is back.
  zh: >-
    Kafka 会选出新 leader，镜像队列会提升一个镜像。RocketMQ 可以从 slave 读，但无法写入。经典队列在所在节点恢复之前不可用。
teaches: [M02, M10]
seeAlso: production-crash
seed: 1
duration: 80s
# The backlog and the consumers' small buffers keep them reading from the cluster while the server is down.
streams:
  - name: orders
    messageSize: 256B
    backlog: {messages: 1500}
    producers: [{rate: 20}]
    consumers: [{process: 25ms}]
hardware: cloud-ssd
systems:
  kafka:
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    consumer: {max.partition.fetch.bytes: 5000}
  rocketmq:
    version: "4.9"
    mode: classic
    slaves: 1
    consumer: {pullThresholdForQueue: 32, consumeFromWhere: CONSUME_FROM_FIRST_OFFSET}
  rabbitmq-classic:
    model: rabbitmq
    version: "3.13"
    nodes: 3
    consumer: {prefetch: 10}
  rabbitmq-mirrored:
    like: rabbitmq-classic
    policy: {ha-mode: all, ha-sync-mode: automatic}
faults:
  - {name: crash, at: 10s, duration: 45s, action: kill, selector: primary}
expect:
  all: [lost == 0]
  kafka:
    - check: write_outage in 12s..23s
      because: {en: "a new leader is elected when the 18 s ZooKeeper session expires", zh: "18 秒的 ZooKeeper 会话过期后选出新 leader"}
    - check: read_outage in 9s..23s
      because: {en: "consumers read from the leader too", zh: "消费者同样从 leader 读取"}
  rocketmq:
    - check: write_outage >= 45s
      because: {en: "no slave is promoted, so writes wait for the master", zh: "slave 不会被提升，写入只能等 master 恢复"}
    # Only during the crash: a message that the slave never received waits for the master, and then up to 30 s for a heartbeat.
    - check: read_outage <= 31s
      during: crash
      because:
        en: "consumers switch to the slave after a route refresh, every 30 s, and a backoff of 1 s"
        zh: "消费者每 30 秒刷新一次路由，再经过 1 秒退避后切换到 slave"
  rabbitmq-classic:
    - check: write_outage >= 45s
      because: {en: "the queue exists on one node only", zh: "队列只存在于一个节点上"}
    - check: read_outage >= 45s
      because: {en: "no other node has its messages", zh: "其他节点没有它的消息"}
  rabbitmq-mirrored:
    - check: write_outage < 2s
      because: {en: "the crash is detected at once, and the oldest mirror is promoted", zh: "宕机会被立即发现，最老的镜像随即被提升"}
    - check: read_outage < 2s
      because: {en: "the promoted mirror has all messages", zh: "被提升的镜像拥有全部消息"}
