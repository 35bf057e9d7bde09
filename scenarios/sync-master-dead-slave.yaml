# yaml-language-server: $schema=./scenario.schema.json
name: sync-master-dead-slave
title:
  en: "A SYNC_MASTER loses its slave: messages are stored on the master only"
  zh: "SYNC_MASTER 的 slave 宕机：消息只保存在 master 上"
lesson:
  en: >-
    When its slave crashes, a SYNC_MASTER does not reject writes. After one wait of 3 s it stores messages and returns
    SLAVE_NOT_AVAILABLE, so the service continues with one replica and the producer is informed. This alone loses
    nothing, and resending such messages creates duplicates. RocketMQ 5.x no longer returns this status: with
    inSyncReplicas=2 every send waits 3 s while the slave is down, and with the default of 1 the master does not wait
    for a slave at all.
  zh: >-
    slave 宕机后，SYNC_MASTER 并不会拒绝写入：等待一次 3 秒之后，它会照常保存消息并返回 SLAVE_NOT_AVAILABLE，服务以单副本继续运行，生产者也能得知这一点。这本身不会丢消息，重发这些消息反而会造成重复。RocketMQ 5.x 不再返回该状态：inSyncReplicas=2 时，slave 宕机期间每次发送都要等满 3 秒；使用默认值 1 时，master 根本不等待 slave。
teaches: [R05, R02]
seed: 1
duration: 35s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 100, consumersPerTopic: 1}
hardware: cloud-ssd
systems:
  rocketmq-sync:
    model: rocketmq
    version: "4.9"
    mode: classic
    brokerGroups: 1
    slaves: 1
    broker: {brokerRole: SYNC_MASTER, flushDiskType: ASYNC_FLUSH}
  rocketmq-async: {like: rocketmq-sync, broker: {brokerRole: ASYNC_MASTER}}
  rocketmq-sync-tries-again: {like: rocketmq-sync, brokerGroups: 2, producer: {retryAnotherBrokerWhenNotStoreOK: true, send: sync}}
  rocketmq-5.3-two-copies: {like: rocketmq-sync, version: "5.3", broker: {inSyncReplicas: 2}}
faults:
  - {name: crash, at: 8s..10s, duration: 15s, action: kill, selector: replica}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0]
  rocketmq-sync:
    - check: send_status.SLAVE_NOT_AVAILABLE >= 500
      because:
        en: "only the master stores the messages, and the status tells the producer"
        zh: "消息只保存在 master 上，并通过发送状态告知生产者"
    - check: write_outage <= 4s
      because:
        en: "the master waits for slaveTimeout (3 s) at most once"
        zh: "master 最多等待一次 slaveTimeout（3 秒）"
    - check: rejected == 0
      because:
        en: "the master continues without the slave instead of rejecting writes"
        zh: "master 降级为单副本运行，而不是拒绝写入"
  rocketmq-async:
    - check: write_outage == 0s
      because: {en: "the master does not wait for the slave", zh: "master 不等待 slave"}
    - check: send_status.SLAVE_NOT_AVAILABLE == 0
      because: {en: "an ASYNC_MASTER does not report the missing slave", zh: "ASYNC_MASTER 不会报告 slave 不可用"}
  rocketmq-sync-tries-again:
    - check: duplicates >= 1000
      because:
        en: "one group stores the message without returning SEND_OK, so the producer also sends it to the other group"
        zh: "一个 broker 组已保存消息但没有返回 SEND_OK，生产者于是又发给了另一组"
  rocketmq-5.3-two-copies:
    - check: p50 >= 2900ms
      during: crash
      because: {en: "every send waits for slaveTimeout", zh: "每次发送都要等满 slaveTimeout"}
    - check: send_status.FLUSH_SLAVE_TIMEOUT >= 1000
      because:
        en: "the messages are stored, and the status tells the producer"
        zh: "消息已经保存，并通过发送状态告知生产者"
