# yaml-language-server: $schema=./scenario.schema.json
name: primary-crash
title: {en: "The primary's process is killed and restarts 30 s later", zh: "主节点进程被强制终止，30 秒后重启"}
lesson:
  en: >-
    Kafka elects a new leader when the crashed broker's ZooKeeper session expires, 12 to 21 s after the crash. With
    acks=1 it can lose messages that no follower had fetched, rarely more than one at this load. Classic RocketMQ has
    no automatic failover: the broker group is not writable until the same master returns, and only a second broker
    group keeps the topic writable. A classic RabbitMQ queue is unavailable until its node returns, and version 3.10
    confirms and drops the messages published meanwhile (fixed in 3.11). A mirrored queue promotes a mirror in a
    fraction of a second.
  zh: >-
    Kafka 要等宕机 broker 的 ZooKeeper 会话过期（宕机后 12 到 21 秒）才会选出新 leader；acks=1 时可能丢失 follower 尚未拉取的消息，在此负载下很少超过一条。RocketMQ 经典主从模式没有自动切换：原 master 恢复之前该 broker 组不可写，只有部署第二个 broker 组才能让 topic 持续可写。RabbitMQ 经典队列在所在节点恢复之前不可用，而且 3.10 版本会确认并丢弃这期间发布的消息（3.11 已修复）。镜像队列不到一秒就能提升一个镜像。
teaches: [K05, R01, B02, M02, M10, R33]
seed: 42
duration: 60s
workload:
  topics: 1
  partitionsPerTopic: 1
  messageSize: 1KiB
  producersPerTopic: 2
  producerRate: 50
  consumersPerTopic: 1
hardware: cloud-ssd
systems:
  kafka:
    version: "3.9"
    brokers: 3
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  kafka-acks1: {like: kafka, producer: {acks: 1}}
  rocketmq:
    version: "4.9"
    mode: classic
    brokerGroups: 1
    slaves: 1
    broker: {brokerRole: SYNC_MASTER, flushDiskType: ASYNC_FLUSH}
  rocketmq-2-groups: {like: rocketmq, brokerGroups: 2}
  rabbitmq-classic:
    model: rabbitmq
    version: "3.10"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    producer: {confirms: true, delivery_mode: 2}
  rabbitmq-mirrored:
    like: rabbitmq-classic
    policy: {ha-mode: all, ha-sync-mode: automatic}
    broker: {cluster_partition_handling: pause_minority}
faults:
  - name: crash
    at: 10s..12s
    duration: 30s
    action: kill
    selector: primary
expect:
  all: [corrupted == 0, phantom == 0]
  kafka:
    - check: lost == 0
      because:
        en: "acks=all waits for all in-sync replicas, and the new leader is one of them"
        zh: "acks=all 会等待所有同步副本，而新 leader 正是其中之一"
    - check: write_outage in 12s..23s
      because:
        en: "the 18 s ZooKeeper session expires 12 to 20 s after the crash, followed by the election and a metadata refresh"
        zh: "18 秒的 ZooKeeper 会话在宕机后 12 到 20 秒过期，随后进行选举并刷新元数据"
  kafka-acks1:
    - check: lost <= 10
      because:
        en: "only the few acknowledged messages that the next leader has not fetched are lost, at the crash or at a later preferred leader election"
        zh: "只有下一任 leader 尚未拉取的少量已确认消息会丢失，发生在宕机时或之后的优先副本选举时"
  rocketmq:
    - check: lost == 0
      because:
        en: "memory-mapped pages are in the page cache and survive a process crash"
        zh: "内存映射的页位于页缓存中，进程崩溃不会丢失"
    - check: writes_stopped >= 30s
      because:
        en: "no slave is promoted, so writes wait for the same master to restart"
        zh: "slave 不会被提升，写入只能等原 master 重启"
  rocketmq-2-groups:
    - check: writes_stopped <= 1s
      because: {en: "the other broker group accepts the messages", zh: "另一个 broker 组接收了消息"}
  rabbitmq-classic:
    - check: lost.acked-while-home-down == lost
      because:
        en: "versions 3.8 to 3.10 confirm and drop messages published while the queue's node is down"
        zh: "3.8 到 3.10 会确认并丢弃队列所在节点宕机期间发布的消息"
    - check: lost >= 1000
      because:
        en: "the node is down for more than 30 s at 50 messages/s"
        zh: "节点离线超过 30 秒，期间每秒发布 50 条"
  rabbitmq-mirrored:
    - check: lost == 0
      because: {en: "a message is confirmed only when every mirror has it", zh: "所有镜像都收到消息后才会确认"}
    - check: write_outage < 2s
      because:
        en: "the closed connection is detected at once, and the oldest mirror is promoted"
        zh: "连接关闭会被立即发现，最老的镜像随即被提升"
