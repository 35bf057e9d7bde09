# yaml-language-server: $schema=./scenario.schema.json
name: kafka-zookeeper-vs-kraft
title:
  en: "The leader crashes: failure detection with ZooKeeper and with KRaft"
  zh: "leader 宕机：ZooKeeper 与 KRaft 的故障检测对比"
lesson:
  en: >-
    A crashed broker does not notify the controller, so failover has to wait for a timeout. With ZooKeeper the session
    timeout is 18 s by default, and because pings are infrequent the crash is detected after 12 to 20 s. With KRaft
    the active controller fences a broker after 9 s without a heartbeat, so detection takes 7 to 9 s, and up to 10 s
    since 4.0. Neither election loses messages acknowledged with acks=all. A crash of the active KRaft controller does
    not interrupt traffic, but a broker that crashes at the same time is first given a full new session.
  zh: >-
    broker 宕机时不会主动通知 controller，故障转移只能等待超时。ZooKeeper 模式的会话超时默认为 18 秒，由于心跳间隔较长，实际在宕机后 12 到 20 秒发现。KRaft 模式下，active controller 在 9 秒没有收到心跳后隔离（fence）该 broker，因此检测需要 7 到 9 秒，4.0 起最长 10 秒。两种模式都不会丢失 acks=all 已确认的消息。KRaft 的 active controller 宕机不影响读写，但如果有 broker 同时宕机，新 controller 会重新等待一个完整的会话周期。
teaches: [K05, K12, M02, K22]
seed: 42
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
  kafka-zookeeper:
    model: kafka
    version: "3.9"
    brokers: 3
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  kafka-kraft: {like: kafka-zookeeper, coordination: kraft}
  kafka-kraft-controller-too: {like: kafka-kraft}
  kafka-4.1: {like: kafka-kraft, version: "4.1"}
faults:
  - {name: crash, at: 10s..12s, duration: 35s, action: kill, selector: primary}
  - {name: controller, at: 10s, duration: 35s, action: kill, selector: controller, systems: [kafka-kraft-controller-too]}
expect:
  all: [lost == 0, duplicates == 0, corrupted == 0, phantom == 0]
  kafka-zookeeper:
    - check: write_outage in 12s..23s
      because:
        en: "the 18 s ZooKeeper session expires 12 to 20 s after the crash, followed by the election and a metadata refresh"
        zh: "18 秒的 ZooKeeper 会话在宕机后 12 到 20 秒过期，随后进行选举并刷新元数据"
  kafka-kraft:
    - check: write_outage in 7s..11s
      because:
        en: "the broker is fenced 9 s after its last heartbeat (sent every 2 s), and the other brokers learn of it within 0.5 s"
        zh: "broker 在最后一次心跳（每 2 秒一次）9 秒后被隔离，其他 broker 在 0.5 秒内得知"
  kafka-kraft-controller-too:
    - check: write_outage in 9s..15s
      because:
        en: "a new controller is elected after 2 to 4 s and gives every broker a new 9 s session"
        zh: "新 controller 在 2 到 4 秒后产生，并重新给每个 broker 9 秒的会话时间"
  kafka-4.1:
    - check: write_outage in 7s..12s
      because:
        en: "since 4.0 the controller checks for stale brokers eight times per session, which adds up to 1.1 s"
        zh: "从 4.0 起 controller 每个会话周期只检查八次，最多会晚 1.1 秒"
