# yaml-language-server: $schema=../scenario.schema.json
name: sync-state-set-lags
x-source: 'rocketmq#5663'
x-class: known
title:
  en: "A slave is elected before the master knows that it is in the SyncStateSet"
  zh: "master 还不知道 slave 已加入 SyncStateSet，该 slave 就当选了"
lesson:
  en: >-
    A slave catches up and the controllers add it to the SyncStateSet, but their response to the master is lost. The
    master keeps using the old set, which contains only itself, and acknowledges without waiting for the slave. When
    it crashes, the slave is elected without those messages. With the fix, the master waits for the members of both
    sets until the response arrives.
  zh: >-
    slave 追上之后，controller 把它加入 SyncStateSet，但发给 master 的响应丢失了。master 仍使用只包含自己的旧集合，不等待 slave 就确认消息。master 宕机后该 slave 当选，却缺少这些消息。修复之后，master 在收到响应之前会同时等待新旧两个集合的成员。
teaches: [R09]
seed: 1
duration: 70s
streams:
  - name: t0
    messageSize: 1KiB
    partitions: 2
    producers: [{count: 1, rate: 50}]
    consumers: [{count: 1, start: drain}]
hardware: cloud-ssd
systems:
  rocketmq-before-the-fix:
    model: rocketmq
    version: "5.3"
    mode: controller
    brokerGroups: 1
    slaves: 1
    quirks: [sync-state-set-lags]
    broker: {allAckInSyncStateSet: true}
  rocketmq-fixed: {like: rocketmq-before-the-fix, quirks: [-sync-state-set-lags]}
faults:
  - {name: slave, at: 3s, duration: 3s, action: kill, selector: replica}
  - {name: deaf, when: {event: slave-caught-up, after: slave}, duration: 10s, action: partition, between: [primary, controller-1+controller-2+controller-3], direction: to}
  # The slave joins the set only when it reports the very end of the log, which can take several transfers. A slow link prevents that.
  - {name: far, when: {event: slave-caught-up, after: slave, delay: 1s}, duration: 10s, action: delay, between: [broker-a-0, broker-a-1], port: replication, latency: 300ms}
  - {name: crash, when: {event: slave-caught-up, after: slave, delay: 2s}, duration: 15s, action: kill, selector: primary}
expect:
  all: [corrupted == 0, phantom == 0]
  rocketmq-before-the-fix:
    - check: lost.SEND_OK > 0
      because:
        en: "the master acknowledged alone while the slave was already eligible for election"
        zh: "slave 已经具备当选资格时，master 仍在单独确认消息"
  rocketmq-fixed:
    - check: lost.SEND_OK == 0
      because:
        en: "until the controllers respond, the master waits for the members of both sets"
        zh: "在 controller 响应之前，master 会等待新旧两个集合的成员"
