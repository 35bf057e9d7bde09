# yaml-language-server: $schema=./scenario.schema.json
name: dledger-switch
title:
  en: "DLedger failover: one of three brokers crashes, or two do"
  zh: "DLedger 自动选主：三台宕机一台，或者宕机两台"
lesson:
  en: >-
    In DLedger mode a broker group's commit log is a Raft log. When the leader crashes, a follower detects the missing
    heartbeats, wins the election and becomes the master; clients find it at their next route refresh. No acknowledged
    message is lost. Without a majority, no write is acknowledged. Classic mode has no failover and waits for the same
    master to return.
  zh: >-
    DLedger 模式下，broker 组的 CommitLog 就是 Raft 日志。leader 宕机后，follower 发现心跳超时，赢得选举成为 master，客户端在下一次刷新路由时找到它，已确认的消息不会丢失。失去多数派时，任何写入都无法确认。经典主从模式没有自动切换，只能等原 master 恢复。
teaches: [R09, M02]
seed: 1
duration: 75s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 100, consumersPerTopic: 1}
hardware: cloud-ssd
systems:
  rocketmq-dledger:
    model: rocketmq
    version: "4.9"
    mode: dledger
    brokerGroups: 1
    slaves: 2
  rocketmq-dledger-majority-lost: {like: rocketmq-dledger}
  rocketmq-classic: {model: rocketmq, version: "4.9", mode: classic, brokerGroups: 1, slaves: 2}
faults:
  - {name: crash, at: 10s..12s, duration: 45s, action: kill, selector: primary, systems: [rocketmq-dledger, rocketmq-classic]}
  - {name: majority, at: 10s..12s, duration: 45s, action: kill, selector: primary+replica, systems: [rocketmq-dledger-majority-lost]}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0]
  rocketmq-dledger:
    - check: write_outage in 4.3s..38s
      because:
        en: "detection takes 4 to 6 s, then come the election and a route refresh of up to 30 s"
        zh: "故障检测需要 4 到 6 秒，之后是选举和最长 30 秒的路由刷新"
    - check: elections >= 1
      because: {en: "a follower becomes the master", zh: "一个 follower 成为 master"}
    - check: split_brain == 0s
      because: {en: "a Raft term has only one leader", zh: "一个 Raft 任期内只有一个 leader"}
  rocketmq-dledger-majority-lost:
    - check: writes_stopped >= 45s
      because: {en: "one broker out of three is not a majority", zh: "三台中只剩一台，不构成多数派"}
  rocketmq-classic:
    - check: writes_stopped >= 45s
      because: {en: "classic mode does not promote a slave", zh: "经典主从模式不会提升 slave"}
    - check: elections == 0
      because: {en: "classic mode has no elections", zh: "经典主从模式没有选举"}
