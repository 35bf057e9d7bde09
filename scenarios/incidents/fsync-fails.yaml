# yaml-language-server: $schema=../scenario.schema.json
name: fsync-fails
x-source: 'rocketmq#2706, fixed by #9713 in 5.3.4'
x-class: known
title: {en: "fsync returns an error, and then the machine loses power", zh: "fsync 报错，随后机器断电"}
lesson:
  en: >-
    With SYNC_FLUSH, SEND_OK should mean that the message is on disk. But RocketMQ only logs an fsync error and treats
    the flush as successful, so those messages are only in the page cache and a power loss destroys them. Without this
    bug, producers would receive FLUSH_DISK_TIMEOUT.
  zh: >-
    同步刷盘时，SEND_OK 本应表示消息已经落盘。但 RocketMQ 遇到 fsync 错误只记录日志，仍当作刷盘成功，因此这些消息只在页缓存中，断电后就会丢失。如果没有这个缺陷，生产者会收到 FLUSH_DISK_TIMEOUT。
teaches: [R03, R05, M05]
seed: 1
duration: 25s
boot: {os: 1s}
streams:
  - name: t0
    messageSize: 1KiB
    partitions: 2
    producers: [{count: 2, rate: 50}]
    consumers: [{count: 1, start: drain}]
hardware: cloud-ssd
systems:
  rocketmq:
    version: "4.9"
    mode: classic
    brokerGroups: 1
    slaves: 0
    broker: {flushDiskType: SYNC_FLUSH}
  rocketmq-defect-removed: {like: rocketmq, quirks: [-fsync-error-ignored]}
faults:
  - {name: eio, at: 5s, duration: 6s, action: disk-error, ops: [sync], error: EIO, selector: primary}
  - {name: power, at: 10s, duration: 3s, action: power-loss, selector: primary, crash: all}
expect:
  all: [corrupted == 0, phantom == 0]
  rocketmq:
    - check: lost.SEND_OK in 200..260
      because:
        en: "for 5 s, 50 messages/s received SEND_OK but never reached the disk"
        zh: "5 秒内每秒有 50 条消息返回了 SEND_OK，却没有落盘"
  rocketmq-defect-removed:
    - check: lost.SEND_OK == 0
      because: {en: "SEND_OK is returned only for messages that are on disk", zh: "只有已落盘的消息才会返回 SEND_OK"}
    - check: send_status.FLUSH_DISK_TIMEOUT >= 100
      because: {en: "the status tells producers that the flush failed", zh: "生产者能从发送状态得知刷盘失败"}
allowProblems: {rocketmq: [unflushed], rocketmq-defect-removed: [lost]}
