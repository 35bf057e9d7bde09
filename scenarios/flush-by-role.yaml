# yaml-language-server: $schema=./scenario.schema.json
name: flush-by-role
title:
  en: "Power loss under the four combinations of flush mode and replication mode"
  zh: "断电时，刷盘方式与复制方式的四种组合各有什么结果"
lesson:
  en: >-
    SYNC_FLUSH protects against a power loss, and SYNC_MASTER protects against losing the machine for good; each adds
    its own latency. When the master loses power and restarts, only SYNC_FLUSH keeps every message, because the master
    never recovers data from its slave. When the master never returns, only SYNC_MASTER helps (see
    promoted-while-behind). In 5.x, SYNC_MASTER also needs inSyncReplicas=2.
  zh: >-
    同步刷盘（SYNC_FLUSH）应对断电，同步复制（SYNC_MASTER）应对机器永久损坏，两者都会增加延迟。master 断电后重启时，只有同步刷盘能保证不丢消息，因为 master 不会从 slave 取回数据。如果 master 无法恢复，则只有同步复制有效（见 promoted-while-behind）。在 5.x 中，SYNC_MASTER 还需要配合 inSyncReplicas=2。
teaches: [R04, R03, R02]
seed: 1
duration: 30s
boot: {os: 2s}
streams:
  - name: t0
    messageSize: 1KiB
    partitions: 2
    producers: [{count: 2, rate: 300}]
    consumers: [{count: 1, start: drain}]
hardware: cloud-ssd
systems:
  rocketmq-async-async:
    model: rocketmq
    version: "4.9"
    mode: classic
    brokerGroups: 1
    slaves: 1
    broker: {flushDiskType: ASYNC_FLUSH, brokerRole: ASYNC_MASTER}
  rocketmq-async-flush-sync-master: {like: rocketmq-async-async, broker: {brokerRole: SYNC_MASTER}}
  rocketmq-sync-flush-async-master: {like: rocketmq-async-async, broker: {flushDiskType: SYNC_FLUSH}}
  rocketmq-sync-sync: {like: rocketmq-async-async, broker: {flushDiskType: SYNC_FLUSH, brokerRole: SYNC_MASTER}}
faults:
  - {name: power, at: 10s..12s, duration: 3s, action: power-loss, selector: primary, crash: all}
expect:
  all: [corrupted == 0, phantom == 0]
  rocketmq-async-async:
    - check: lost in 1..190
      because:
        en: "up to 0.5 s at 300 messages/s, plus 16 KiB, is not yet flushed"
        zh: "未刷盘的数据最多为 0.5 秒（每秒 300 条）再加 16 KiB"
  rocketmq-async-flush-sync-master:
    - check: lost in 1..190
      because:
        en: "the slave has the messages, but the master does not recover them from it"
        zh: "slave 上有这些消息，但 master 不会从 slave 取回"
    - check: lost.SEND_OK == lost
      because: {en: "the producers had received SEND_OK for them", zh: "生产者已经收到了这些消息的 SEND_OK"}
    - check: p50 >= 1.3 * rocketmq-async-async.p50
      during: steady
      because: {en: "each send waits for a round trip to the slave", zh: "每次发送都要多等一个到 slave 的往返"}
  rocketmq-sync-flush-async-master:
    - check: lost == 0
      because: {en: "messages are on disk before the response", zh: "消息在返回响应之前已经落盘"}
    - check: p50 >= 2 * rocketmq-async-async.p50
      during: steady
      because: {en: "each send waits for a 2 ms fsync", zh: "每次发送都要等一次 2 毫秒的刷盘"}
  rocketmq-sync-sync:
    - check: lost == 0
      because:
        en: "messages are flushed and replicated before the response"
        zh: "消息在返回响应之前已经完成刷盘和复制"
