# yaml-language-server: $schema=./scenario.schema.json
name: promoted-while-behind
title: {en: "An operator promotes the slave: which messages is it missing?", zh: "手动提升 slave：会缺少哪些消息？"}
lesson:
  en: >-
    An ASYNC_MASTER responds before the slave has the message, so if the master is permanently lost, the promoted
    slave is missing about the last 100 ms of messages. A SYNC_MASTER returns SEND_OK only when the slave has the
    message in memory; in 5.x this also requires inSyncReplicas=2. In both cases writes are unavailable until an
    operator promotes the slave.
  zh: >-
    ASYNC_MASTER 不等 slave 收到消息就返回响应，因此 master 永久损坏时，被提升的 slave 会缺少最后约 100 毫秒的消息。SYNC_MASTER 要等消息进入 slave 的内存才返回 SEND_OK；在 5.x 中还需要设置 inSyncReplicas=2。无论哪种方式，运维人员提升 slave 之前都无法写入。
teaches: [R02, R10]
seed: 1
duration: 45s
streams:
  - name: t0
    messageSize: 1KiB
    partitions: 2
    producers: [{count: 2, rate: [{from: 0s, rate: 500}, {from: 10s, rate: 50}]}]
    consumers: [{count: 1, start: drain}]
hardware: cloud-ssd
systems:
  rocketmq-async:
    model: rocketmq
    version: "4.9"
    mode: classic
    brokerGroups: 1
    slaves: 1
    broker: {brokerRole: ASYNC_MASTER, flushDiskType: ASYNC_FLUSH}
  rocketmq-sync: {like: rocketmq-async, broker: {brokerRole: SYNC_MASTER}}
  rocketmq-5.3-sync-2: {like: rocketmq-sync, version: "5.3", broker: {inSyncReplicas: 2}}
faults:
  - {name: dead, at: 8s..10s, action: kill, selector: primary, permanent: true}
operations:
  - {name: operator, at: 15s, do: promote-slave, selector: replica, role: ASYNC_MASTER, took: 1s}
expect:
  all: [corrupted == 0, phantom == 0, elections == 1]
  rocketmq-async:
    - check: lost in 1..70
      because:
        en: "at 500 messages/s, the slave lags by at most 100 ms plus the network latency"
        zh: "每秒 500 条，slave 最多落后 100 毫秒加网络延迟"
    - check: lost.stranded == lost
      because: {en: "the messages exist only on the failed master's disk", zh: "这些消息只存在于故障 master 的磁盘上"}
  rocketmq-sync:
    - check: lost == 0
      because: {en: "SEND_OK means that the slave has the message", zh: "SEND_OK 表示 slave 已收到消息"}
    - check: writes_stopped >= 8s
      because: {en: "there is no failover until the operator acts", zh: "运维人员介入之前不会切换"}
  rocketmq-5.3-sync-2:
    - check: lost == 0
      because:
        en: "with inSyncReplicas=2 the master waits for the slave"
        zh: "inSyncReplicas=2 时 master 会等待 slave"
