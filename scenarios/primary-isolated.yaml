# yaml-language-server: $schema=./scenario.schema.json
name: primary-isolated
title:
  en: "The primary is isolated from the other servers, but clients still reach it"
  zh: "主节点与其他服务器隔离，但客户端仍能访问它"
lesson:
  en: >-
    An isolated leader keeps serving the clients that can reach it. With acks=1 it acknowledges messages for the whole
    partition, and they are truncated when the partition heals: there is no outage, but hundreds of messages are
    lost. With acks=all it cannot acknowledge, so clients time out and find the new leader, and nothing is lost.
    RabbitMQ's pause_minority makes the same trade of availability for safety; ignore does not.
  zh: >-
    被隔离的 leader 会继续为能连上它的客户端提供服务。acks=1 时，它在整个分区期间都在确认消息，而这些消息在分区恢复后全部被截断：服务没有中断，却丢了几百条消息。acks=all 时它无法确认，客户端超时后转向新 leader，不会丢消息。RabbitMQ 的 pause_minority 同样以可用性换取数据安全，ignore 则不会。
teaches: [K13, B07, M06]
seed: 3
duration: 90s
workload:
  topics: 1
  partitionsPerTopic: 1
  messageSize: 1KiB
  producersPerTopic: 2
  producerRate: 20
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
  rocketmq-async: {like: rocketmq, broker: {brokerRole: ASYNC_MASTER}}
  rabbitmq-pause-minority:
    model: rabbitmq
    version: "3.12"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    policy: {ha-mode: all, ha-sync-mode: automatic}
    broker: {cluster_partition_handling: pause_minority, net_ticktime: 10}
    producer: {confirms: true, delivery_mode: 2}
  rabbitmq-ignore: {like: rabbitmq-pause-minority, broker: {cluster_partition_handling: ignore}}
faults:
  - name: cut
    at: 15s..20s
    duration: 30s
    action: partition
    selector: primary
expect:
  all: [corrupted == 0, phantom == 0]
  kafka:
    - check: lost == 0
      because:
        en: "the old leader's high watermark cannot advance without its followers"
        zh: "没有 follower，旧 leader 的高水位无法推进"
    - check: write_outage in 29s..33s
      because:
        en: "clients refresh their metadata only after request.timeout.ms (30 s)"
        zh: "客户端要等 request.timeout.ms（30 秒）超时后才刷新元数据"
  kafka-acks1:
    - check: lost in 560..760
      because:
        en: "the old leader acknowledges 20 messages/s for more than 30 s, and truncates them when it learns of the new leader"
        zh: "旧 leader 在 30 多秒内每秒确认 20 条，得知有新 leader 后将它们全部截断"
    - check: lost.unreplicated-tail >= 560
      because:
        en: "no other replica received these messages; a later preferred leader election can lose a few more"
        zh: "其他副本从未收到这些消息；之后的优先副本选举可能再丢几条"
    - check: write_outage < 5s
      because: {en: "the old leader keeps acknowledging", zh: "旧 leader 一直在确认消息"}
  rocketmq:
    - check: lost == 0
      because:
        en: "the master stores every message; only the send status changes"
        zh: "master 保存了所有消息，只是返回的发送状态不同"
  rocketmq-async:
    - check: write_outage <= 1s
      during: fault
      because:
        en: "the master does not wait for the slave; only after the partition heals can a NameServer drop it until it registers again"
        zh: "master 不等待 slave；只有在分区恢复后，NameServer 才可能暂时剔除它，直到它重新注册"
  rabbitmq-pause-minority:
    - check: lost == 0
      because:
        en: "the minority pauses before it can confirm anything on its own"
        zh: "少数派还没来得及单独确认消息就已暂停"
    - check: writes_stopped in 9s..22s
      because:
        en: "the partition is detected after net_ticktime (10 s)"
        zh: "经过 net_ticktime（10 秒）后才会发现分区"
  rabbitmq-ignore:
    - check: split_brain >= 5s
      because: {en: "each side has its own master of the same queue", zh: "同一个队列在两侧各有一个 master"}
allowProblems: {rabbitmq-ignore: [waiting, stuck]}
