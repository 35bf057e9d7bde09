# yaml-language-server: $schema=./scenario.schema.json
name: controller-settings
title:
  en: "RocketMQ controller mode: what each replication setting guarantees and costs"
  zh: "RocketMQ controller 模式：各复制参数的保证与代价"
lesson:
  en: >-
    By default the master does not wait for any slave, so the new master may lack the latest messages: membership in
    the SyncStateSet only means that a slave was caught up within the last 15 s. With allAckInSyncStateSet every
    member must acknowledge, and nothing is lost. Setting minInSyncReplicas to 2 requires a second replica at all
    times, so after a failover writes are rejected until a slave has found the new master. Slaves query the
    NameServers only every 30 s. This run uses 5.3. Since 5.4, an isolated master can lose
    messages despite both settings, so use inSyncReplicas=2 instead, and count only SEND_OK as success.
  zh: >-
    默认配置下 master 不等待任何 slave，因此新 master 可能缺少最新的消息：位于 SyncStateSet 中只表示该 slave 在最近 15 秒内追平过。开启 allAckInSyncStateSet 后，每个成员都确认才算成功，不会丢消息。minInSyncReplicas 设为 2 则要求始终有两个副本，所以主从切换后，要等 slave 找到新 master 才能恢复写入，而 slave 每 30 秒才查询一次 NameServer。本场景使用 5.3；在 5.4 和 5.5 上，master 被隔离时，即使设置了这两个参数也可能丢消息，因此应改用 inSyncReplicas=2，并且只把 SEND_OK 当作成功。
teaches: [R09]
seed: 1
duration: 90s
streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 4, rate: [{from: 0s, rate: 10}, {from: 9s, rate: 500}, {from: 15s, rate: 10}]}], consumers: [{count: 1, start: drain}]}]
hardware: cloud-ssd
systems:
  defaults: {model: rocketmq, version: "5.3", mode: controller, slaves: 2}
  all-ack: {like: defaults, broker: {allAckInSyncStateSet: true}}
  two-copies: {like: defaults, broker: {allAckInSyncStateSet: true, minInSyncReplicas: 2}}
faults:
  - {name: crash, at: 10s..14s, duration: 60s, action: kill, selector: primary}
expect:
  all: [corrupted == 0, phantom == 0, elections == 1, split_brain == 0s]
  defaults:
    - check: lost in 1..100
      because:
        en: "an idle replication thread checks for new data only every 100 ms"
        zh: "复制线程空闲时每 100 毫秒才检查一次新数据"
  all-ack:
    - check: lost == 0
      because:
        en: "every slave that can be elected has acknowledged the message"
        zh: "所有可能当选的 slave 都已确认该消息"
    - check: write_outage <= 31s
      because: {en: "clients refresh their route every 30 s", zh: "客户端每 30 秒刷新一次路由"}
  two-copies:
    - check: lost == 0
      because:
        en: "every slave that can be elected has acknowledged the message"
        zh: "所有可能当选的 slave 都已确认该消息"
    - check: write_outage in 5s..46s
      because:
        en: "writes are rejected until a slave has registered, connected and reported its offset"
        zh: "在 slave 完成注册、连接并上报位点之前，写入会被拒绝"
