# yaml-language-server: $schema=./scenario.schema.json
name: controller-master-isolated
title:
  en: "An isolated RocketMQ master keeps accepting writes"
  zh: "RocketMQ master 与 controller 失联后仍在接受写入"
lesson:
  en: >-
    An isolated master does not learn that a new master was elected, and it has no lease that could expire. With the
    default settings it returns SEND_OK to every client that can still reach it. When the partition heals it becomes a
    slave, and those messages are truncated from its log. With allAckInSyncStateSet it cannot return SEND_OK: its
    slaves no longer acknowledge, and only the controllers can remove them from the SyncStateSet. Since 5.4 the
    master drops a disconnected slave by itself, so use inSyncReplicas=2 instead, and count only SEND_OK as success.
  zh: >-
    被隔离的 master 不知道已经选出了新 master，也没有租约机制让它自动退位。默认配置下，它会继续向仍能连上它的客户端返回 SEND_OK；分区恢复后它降为 slave，这些消息全部被截断。开启 allAckInSyncStateSet 后它无法返回 SEND_OK，因为 slave 不再确认，而只有 controller 才能把 slave 移出 SyncStateSet。从 5.4 起 master 会自行移除已断开的 slave，因此应改用 inSyncReplicas=2，并且只把 SEND_OK 当作成功。
teaches: [R09, R02]
seed: 1
duration: 90s
streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 6, rate: 24}], consumers: [{count: 1, start: drain}]}]
hardware: cloud-ssd
systems:
  defaults: {model: rocketmq, version: "5.3", mode: controller, slaves: 2}
  two-copies: {like: defaults, broker: {allAckInSyncStateSet: true, minInSyncReplicas: 2}}
faults:
  - {name: cut, at: 10s..14s, duration: 50s, action: partition, selector: primary}
expect:
  all: [corrupted == 0, phantom == 0, elections == 1]
  defaults:
    - check: split_brain > 0s
      because:
        en: "both masters accept writes until every client has refreshed its route"
        zh: "在所有客户端刷新路由之前，两个 master 都在接受写入"
    - check: lost >= 80
      because:
        en: "the messages that the old master accepted during the partition are truncated"
        zh: "旧 master 在分区期间接收的消息被截断"
  two-copies:
    - check: lost.SEND_OK == 0
      because: {en: "SEND_OK requires the slaves' acknowledgements", zh: "返回 SEND_OK 需要 slave 的确认"}
allowProblems: {two-copies: [lost]}
