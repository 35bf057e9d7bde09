# yaml-language-server: $schema=./scenario.schema.json
name: slow-link
title: {en: "The primary's replication link becomes slow", zh: "主节点的复制链路变慢"}
lesson:
  en: >-
    A link delay of 100 ms causes neither a failover nor message loss. It adds to the write latency wherever the
    acknowledgement waits for replication: acks=all, SYNC_MASTER and mirrored queues. With acks=1 and ASYNC_MASTER the
    latency is unchanged, but more messages are unreplicated and would be lost in a crash.
  zh: >-
    100 毫秒的链路延迟既不会触发故障转移，也不会丢消息。凡是要等复制完成才确认的配置（acks=all、SYNC_MASTER、镜像队列），写入延迟都会相应增加。acks=1 和 ASYNC_MASTER 的延迟不变，但未复制的消息更多，一旦宕机就会丢失。
teaches: [K14, K02, R02]
seed: 6
duration: 60s
workload:
  topics: 1
  partitionsPerTopic: 1
  messageSize: 1KiB
  producersPerTopic: 2
  producerRate: 200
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
  rabbitmq-mirrored:
    model: rabbitmq
    version: "3.12"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    policy: {ha-mode: all, ha-sync-mode: automatic}
    broker: {cluster_partition_handling: pause_minority}
    producer: {confirms: true, delivery_mode: 2}
faults:
  - name: slow
    at: 10s
    duration: 30s
    action: delay
    between: [primary, replica]
    latency: 100ms
expect:
  all: [corrupted == 0, phantom == 0, lost == 0]
  kafka:
    - check: p50 >= 100ms
      during: fault
      because: {en: "acks=all waits for the slowest in-sync replica", zh: "acks=all 要等待最慢的同步副本"}
    - check: isr_min == 3
      because: {en: "a slow follower that keeps up stays in the ISR", zh: "follower 虽然慢但跟得上，因此仍在 ISR 中"}
  kafka-acks1:
    - check: p50 <= 20ms
      during: fault
      because: {en: "the leader acknowledges without waiting for followers", zh: "leader 不等待 follower 就确认"}
    - check: e2e_p50 >= 100ms
      during: fault
      because: {en: "consumers read only up to the high watermark", zh: "消费者只能读到高水位"}
  rocketmq:
    - check: p50 >= 100ms
      during: fault
      because: {en: "a SYNC_MASTER waits for the slave to report its offset", zh: "SYNC_MASTER 要等待 slave 上报位点"}
  rocketmq-async:
    - check: p50 <= 20ms
      during: fault
      because: {en: "the master does not wait for the slave", zh: "master 不等待 slave"}
  rabbitmq-mirrored:
    - check: p50 >= 100ms
      during: fault
      because: {en: "a confirm waits for every mirror", zh: "发布确认要等待所有镜像"}
