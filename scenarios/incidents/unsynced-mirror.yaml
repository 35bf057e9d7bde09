# yaml-language-server: $schema=../scenario.schema.json
name: unsynced-mirror
x-source: 'rabbitmq.com ha.html, Unsynchronised Mirrors'
x-class: allowed
title:
  en: "An unsynchronised mirror is promoted, and the backlog is lost"
  zh: "未同步的镜像被提升，积压的消息全部丢失"
lesson:
  en: >-
    A new mirror starts empty, and with manual ha-sync-mode (the default) it receives only newly published messages.
    If the master crashes, the default ha-promote-on-failure policy, always, promotes it anyway. The queue recovers in
    a fraction of a second, but the backlog is permanently lost, because the old master discards its data when it
    rejoins. The when-synced policy keeps the backlog, but the queue is unavailable until the old master returns.
  zh: >-
    新加入的镜像是空的；ha-sync-mode 为 manual（默认值）时，它只接收此后发布的消息。master 宕机后，ha-promote-on-failure 的默认值 always 仍会提升它：队列不到一秒就能恢复，但积压的消息永久丢失，因为旧 master 重新加入时会丢弃自己的数据。改为 when-synced 可以保住积压的消息，代价是旧 master 恢复之前队列不可用。
teaches: [B03, B02, B61]
seed: 9
duration: 60s
hardware: cloud-ssd
streams:
  - name: q
    home: n1
    backlog: {messages: 5000}
    producers: [{count: 2, rate: 100, at: n2}]
    consumers: [{count: 1, at: n3, start: drain}]
systems:
  rabbitmq-always:
    model: rabbitmq
    version: "3.12"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    producer: {confirms: true, delivery_mode: 2}
  rabbitmq-when-synced: {like: rabbitmq-always}
  rabbitmq-automatic: {like: rabbitmq-always}
setup:
  - {do: set-policy, name: ha, pattern: ".*", systems: [rabbitmq-always], definition: {ha-mode: all, ha-sync-mode: manual, ha-promote-on-failure: always}}
  - {do: set-policy, name: ha, pattern: ".*", systems: [rabbitmq-when-synced], definition: {ha-mode: all, ha-sync-mode: manual, ha-promote-on-failure: when-synced}}
  - {do: set-policy, name: ha, pattern: ".*", systems: [rabbitmq-automatic], definition: {ha-mode: all, ha-sync-mode: automatic, ha-promote-on-failure: always}}
  - {do: wait, for: 10s}
faults:
  - {name: crash, at: 10s..12s, duration: 20s, action: kill, selector: home(q)}
expect:
  all: [corrupted == 0, phantom == 0, violations == 0]
  rabbitmq-always:
    - check: lost.unsynced-mirror-promoted == 5000
      because:
        en: "only the old master had the backlog, and it discards it when it rejoins"
        zh: "积压的消息只在旧 master 上，而它重新加入时会将其丢弃"
    - check: write_outage < 2s
      because:
        en: "a mirror is promoted at once, whether or not it is synchronised"
        zh: "无论是否已同步，都会立即提升一个镜像"
  rabbitmq-when-synced:
    - check: lost == 0
      because: {en: "the queue waits for the replica that has every message", zh: "队列会等待数据完整的副本恢复"}
    - check: writes_stopped >= 20s
      because: {en: "writes stall until the old master is back", zh: "旧 master 恢复之前无法写入"}
  rabbitmq-automatic:
    - check: lost == 0
      because: {en: "the mirrors were synchronised before the crash", zh: "镜像在宕机之前已经同步"}
    - check: write_outage < 2s
      because: {en: "a synchronised mirror is promoted", zh: "已同步的镜像被提升为 master"}
