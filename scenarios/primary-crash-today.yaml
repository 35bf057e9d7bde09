# yaml-language-server: $schema=./scenario.schema.json
name: primary-crash-today
title:
  en: "A crash, then a power loss: KRaft, controller mode and quorum queues"
  zh: "主节点先崩溃、后断电：对比 KRaft、controller 模式与仲裁队列"
lesson:
  en: >-
    A killed process closes its connections, which its peers notice at once. A quorum queue elects a new leader in
    half a second. RocketMQ's controllers are just as fast, but producers find the new master only at their next route
    refresh, up to 30 s later. KRaft still waits 7 to 10 s for the heartbeat timeout. A power loss closes no
    connections: all three elect a leader within 5 to 15 s, and client timeouts cause the rest of the outage. Requests
    to the dead Kafka broker time out after 30 s, and clients of the dead RabbitMQ node wait for a heartbeat timeout
    or for the machine to return. None of the three loses acknowledged messages.
  zh: >-
    进程被强制终止时连接会关闭，其他节点能立即感知。仲裁队列在半秒内选出新 leader；RocketMQ 的 controller 同样很快，但生产者要到下一次刷新路由（最长 30 秒）才能找到新 master；KRaft 仍要等 7 到 10 秒的心跳超时。机器断电时连接不会关闭：三者都能在 5 到 15 秒内完成选举，其余的中断时间来自客户端超时。发往宕机 Kafka broker 的请求 30 秒后才超时，连接在宕机 RabbitMQ 节点上的客户端要等心跳超时或机器恢复。三者都不会丢失已确认的消息。
teaches: [M02, K05, R09, B10]
seed: 1
duration: 150s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 1KiB, producersPerTopic: 2, producerRate: 20, consumersPerTopic: 1}
hardware: cloud-ssd
systems:
  kafka:
    version: "4.1"
    brokers: 3
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  rocketmq:
    version: "5.3"
    mode: controller
    slaves: 2
    broker: {allAckInSyncStateSet: true}
  rabbitmq:
    version: "4.2"
    nodes: 3
    queue: {x-queue-type: quorum}
    producer: {confirms: true}
faults:
  - {name: crash, at: 10s..12s, duration: 20s, action: kill, selector: primary}
  - {name: power, at: 70s..72s, duration: 20s, action: power-loss, selector: primary}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0, split_brain == 0s]
  kafka:
    - check: write_outage of fault(crash) in 7s..11s
      because:
        en: "the controller fences the broker after 9 s without a heartbeat"
        zh: "controller 在 9 秒没有收到心跳后隔离该 broker"
    - check: write_outage of fault(power) in 29s..31s
      because:
        en: "the election is over much sooner, but requests in flight to the old leader wait for request.timeout.ms"
        zh: "选举早已完成，但发往旧 leader 的在途请求要等 request.timeout.ms 超时"
  rocketmq:
    - check: elections == 2
      because: {en: "the controllers promote a slave after each fault", zh: "每次故障后 controller 都会提升一个 slave"}
    - check: write_outage of fault(crash) <= 31s
      because: {en: "producers refresh their route every 30 s", zh: "生产者每 30 秒刷新一次路由"}
  rabbitmq:
    - check: write_outage of fault(crash) <= 1s
      because: {en: "the followers see the connection close", zh: "follower 能立即感知到连接关闭"}
    - check: write_outage of fault(power) in 5s..70s
      because:
        en: "an unresponsive leader is detected after 5 s, but publishers connected to its node wait for the machine to return"
        zh: "5 秒后才发现 leader 无响应，而连接在该节点上的发布者要等机器恢复"
