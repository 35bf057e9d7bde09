# yaml-language-server: $schema=./scenario.schema.json
name: leader-then-controller
title: {en: "A leader crashes, and later the controller", zh: "leader 先宕机，controller 随后宕机"}
lesson:
  en: >-
    When a partition's leader crashes, writes stall until its session expires and the controller elects another. When the controller
    crashes, writes continue, because no message passes through it. With ZooKeeper, the broker that recreates the ephemeral node
    /controller succeeds it; with KRaft, the remaining controllers vote.
  zh: >-
    分区 leader 宕机后写入会阻塞，直到它的会话过期、controller 选出新 leader。controller 宕机则不影响写入，因为消息不经过它。ZooKeeper 模式下，重新创建临时节点 /controller 的 broker 成为新 controller；KRaft 模式下由其余 controller 投票选出。
teaches: [K19]
seed: 1
duration: 65s
drain: {quiet: 10s}
workload: {producerRate: 20, messageSize: 256B}
systems:
  zookeeper:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    zookeepers: 1
    controller: broker-3
    assignment: [[1, 2]]
    topic: {replication.factor: 2}
    broker: {auto.leader.rebalance.enable: false}   # the restarted broker stays a follower
  kraft: {like: zookeeper, coordination: kraft, zookeepers: null, controller: null}
faults:
  - {name: leader, at: 5s, duration: 22s, action: kill, selector: primary}
  - {name: controller, at: 38s, action: kill, selector: controller}
expect:
  all:
    - lost == 0
    - check: write_outage == 0s
      during: controller
      because: {en: "messages do not pass through the controller", zh: "消息不经过 controller"}
  zookeeper:
    - check: write_outage in 12s..23s
      during: leader
      because: {en: "the election waits for the 18 s session to expire", zh: "选举要等 18 秒的会话过期"}
  kraft:
    - check: write_outage in 7s..12s
      during: leader
      because: {en: "the election waits for the 9 s session to expire", zh: "选举要等 9 秒的会话过期"}
