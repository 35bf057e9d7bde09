# yaml-language-server: $schema=../scenario.schema.json
name: controller-two-masters
x-source: 'rocketmq#7017'
x-class: allowed
title:
  en: "Split brain in controller mode: the isolated master keeps accepting writes"
  zh: "controller 模式下的脑裂：被隔离的 master 仍在接受写入"
lesson:
  en: >-
    The controllers stop receiving heartbeats from an isolated master and elect a new one, but nothing fences the old
    master. Clients keep using it until they refresh their route, and the messages for which it returned SEND_OK are
    truncated when it rejoins as a slave. With allAckInSyncStateSet and a minimum of two replicas, it rejects those
    writes instead.
  zh: >-
    controller 收不到被隔离 master 的心跳，于是选出新 master，但没有任何机制阻止旧 master 继续写入。客户端在刷新路由之前会继续使用它，它返回了 SEND_OK 的消息会在它以 slave 身份重新加入时被截断。开启 allAckInSyncStateSet 并要求至少两个副本后，它会拒绝这些写入。
teaches: [R09, M06]
seed: 1
duration: 90s
streams:
  - name: t0
    messageSize: 1KiB
    partitions: 2
    producers: [{count: 4, rate: 200}]
    consumers: [{count: 1, start: drain}]
hardware: cloud-ssd
systems:
  rocketmq-controller:
    model: rocketmq
    version: "5.3"
    mode: controller
    brokerGroups: 1
    slaves: 2
  rocketmq-lossless: {like: rocketmq-controller, broker: {allAckInSyncStateSet: true, minInSyncReplicas: 2}}
faults:
  - {name: cut, at: 10s..12s, duration: 50s, action: partition, selector: primary}
expect:
  all: [corrupted == 0, phantom == 0, violations == 0]
  rocketmq-controller:
    - check: split_brain > 0s
      because: {en: "the old master does not learn of the election", zh: "旧 master 不知道已经重新选举"}
    - check: lost > 0
      because:
        en: "the messages it accepted are truncated when it rejoins as a slave"
        zh: "它接收的消息在它以 slave 身份重新加入时被截断"
  rocketmq-lossless:
    - check: lost.SEND_OK == 0
      because:
        en: "its slaves do not acknowledge, and it cannot shrink the SyncStateSet without the controllers"
        zh: "slave 不再确认，而它连不上 controller，无法收缩 SyncStateSet"
allowProblems: {rocketmq-lossless: [lost]}
