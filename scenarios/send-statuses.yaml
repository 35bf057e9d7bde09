# yaml-language-server: $schema=./scenario.schema.json
name: send-statuses
title:
  en: "The disk stalls under SYNC_FLUSH: FLUSH_DISK_TIMEOUT does not mean lost"
  zh: "同步刷盘时磁盘卡顿：FLUSH_DISK_TIMEOUT 不等于消息丢失"
lesson:
  en: >-
    Only SEND_OK gives the guarantee that the settings describe. FLUSH_DISK_TIMEOUT, FLUSH_SLAVE_TIMEOUT and
    SLAVE_NOT_AVAILABLE mean that the message is stored, but only in the page cache or only on the master. It is
    delivered unless that machine fails first, so resending it creates a duplicate. With ASYNC_FLUSH, producers do not
    notice the stalled disk at all.
  zh: >-
    只有 SEND_OK 才表示达到了配置所要求的可靠性。FLUSH_DISK_TIMEOUT、FLUSH_SLAVE_TIMEOUT 和 SLAVE_NOT_AVAILABLE 都表示消息已经保存，只是还在页缓存中或只在 master 上。只要该机器不出故障，消息仍会被投递，所以重发会造成重复。异步刷盘时，生产者完全感知不到磁盘卡顿。
teaches: [R05, R03]
seed: 1
duration: 35s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 100, consumersPerTopic: 1}
hardware: cloud-ssd
systems:
  rocketmq-sync-flush:
    model: rocketmq
    version: "4.9"
    mode: classic
    brokerGroups: 1
    slaves: 1
    broker: {flushDiskType: SYNC_FLUSH, brokerRole: ASYNC_MASTER}
    producer: {sendMsgTimeout: 10000}
  rocketmq-async-flush: {like: rocketmq-sync-flush, broker: {flushDiskType: ASYNC_FLUSH}}
faults:
  - {name: stall, at: 8s..10s, duration: 9s, action: disk-stall, ops: [sync], selector: primary}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0]
  rocketmq-sync-flush:
    - check: send_status.FLUSH_DISK_TIMEOUT >= 100
      because:
        en: "the flush exceeds syncFlushTimeout (5 s), but the messages are stored"
        zh: "刷盘超过了 syncFlushTimeout（5 秒），但消息已经保存"
    - check: writes_stopped >= 4s
      because: {en: "no response is sent before the timeout", zh: "超时之前不会返回响应"}
  rocketmq-async-flush:
    - check: send_status.FLUSH_DISK_TIMEOUT == 0
      because: {en: "sends do not wait for the disk", zh: "发送不等待刷盘"}
    - check: write_outage < 1s
      because: {en: "the page cache absorbs the writes", zh: "消息写入页缓存即可返回"}
