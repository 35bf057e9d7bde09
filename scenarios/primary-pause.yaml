# yaml-language-server: $schema=./scenario.schema.json
name: primary-pause
title: {en: "The primary's process is paused for 28 s and then resumes", zh: "主节点进程暂停 28 秒后恢复运行"}
lesson:
  en: >-
    A paused process, as in a long GC pause, keeps its connections open and still believes it is the leader when it
    resumes. By then Kafka has elected a new leader. With acks=all the old leader can no longer acknowledge; with
    acks=1 it acknowledges the requests queued in its sockets, and those messages are then truncated. RocketMQ and
    RabbitMQ simply stall, unless failure detection is faster than the pause.
  zh: >-
    进程暂停（例如长时间 GC）时连接不会断开，恢复后它仍认为自己是主节点。此时 Kafka 已经选出了新 leader：acks=all 时旧 leader 无法再确认消息；acks=1 时它会确认 socket 中积压的请求，而这些消息随后会被截断。RocketMQ 和 RabbitMQ 则一直阻塞，除非故障检测时间短于暂停时间。
teaches: [K13, R07, B07]
seed: 8
duration: 90s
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
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  kafka-acks1: {like: kafka, producer: {acks: 1}}
  rocketmq:
    version: "4.9"
    mode: classic
    brokerGroups: 1
    slaves: 1
    broker: {brokerRole: SYNC_MASTER, flushDiskType: ASYNC_FLUSH}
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
  - name: freeze
    at: 15s..20s
    duration: 28s
    action: pause
    selector: primary
expect:
  all: [corrupted == 0, phantom == 0]
  kafka:
    - check: lost == 0
      because: {en: "the old leader's high watermark cannot advance", zh: "旧 leader 的高水位无法推进"}
    - check: duplicates == 0
      because:
        en: "the new leader knows the idempotent producer's sequence numbers"
        zh: "新 leader 知道幂等生产者的序列号"
    - check: write_outage in 27s..33s
      because:
        en: "a new leader is elected after 12 to 20 s, but the producers' requests are still waiting at the old one"
        zh: "12 到 20 秒后已选出新 leader，但生产者的请求仍在等待旧 leader 响应"
  kafka-acks1:
    - check: lost in 1250..3100
      because:
        en: "a stale leader acknowledges the requests that queued up for 28 s at 100 messages/s, or half of them if a metadata refresh has moved one producer"
        zh: "已过期的 leader 确认了 28 秒内积压的请求（每秒 100 条）；如果一个生产者已通过元数据刷新切走，则只有一半"
  rocketmq:
    - check: lost == 0
      because: {en: "the same master resumes with all its data", zh: "原 master 恢复运行，数据完整"}
    - check: write_outage in 27s..45s
      because:
        en: "no slave is promoted, so the outage lasts as long as the pause"
        zh: "slave 不会被提升，所以中断时间就是暂停时间"
  rabbitmq-mirrored:
    - check: lost == 0
      because:
        en: "28 s is less than net_ticktime, so no failover takes place"
        zh: "28 秒小于 net_ticktime，不会触发故障转移"
    - check: write_outage in 27s..40s
      because: {en: "the outage lasts as long as the pause", zh: "中断时间就是暂停时间"}
  rabbitmq-tick-10:
    - check: writes_stopped <= 25s
      because:
        en: "the pause is detected after 10 to 12.5 s, and a mirror is promoted"
        zh: "10 到 12.5 秒后检测到故障，随后提升镜像"
allowProblems: {rabbitmq-tick-10: [waiting, stuck]}
