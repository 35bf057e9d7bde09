# yaml-language-server: $schema=./scenario.schema.json
name: partition-strategies
title:
  en: "Partition handling: ignore, autoheal and pause_minority"
  zh: "网络分区处理策略：对比 ignore、autoheal 与 pause_minority"
lesson:
  en: >-
    The master of a mirrored queue is isolated for 25 s, with clients on both sides. With ignore (the default) and
    autoheal, both sides keep serving clients, which is a split brain; autoheal then discards the messages that the
    losing side accepted. pause_minority pauses the minority. Since 3.3.5 the minority also confirms nothing before it
    pauses, so no message is lost here. A partition that heals before the minority has paused does lose messages.
  zh: >-
    镜像队列的 master 被隔离 25 秒，两侧都有客户端。使用 ignore（默认值）和 autoheal 时两侧都继续提供服务，形成脑裂；autoheal 随后还会丢弃失败一方接收的消息。pause_minority 会暂停少数派；从 3.3.5 起，少数派在暂停之前也不会确认消息，因此这里不会丢消息；但如果分区在少数派暂停之前就恢复，仍会丢消息。
teaches: [B07, M06]
seed: 1
duration: 60s
drain: {quiet: 20s}
streams:
  - name: q
    home: n1
    producers: [{count: 1, rate: 50, at: n1, stay: true}, {count: 1, rate: 50, at: n2, stay: true}]
    consumers: [{at: n1, stay: true, start: drain}, {at: n2, stay: true, start: drain}]
hardware: cloud-ssd
systems:
  rabbitmq-default:
    model: rabbitmq
    version: "3.12"
    nodes: 3
    queue: {durable: true}
    policy: {ha-mode: all, ha-sync-mode: automatic}
    broker: {net_ticktime: 8}   # cluster_partition_handling is ignore by default
    producer: {confirms: true, delivery_mode: 2}
  rabbitmq-autoheal: {like: rabbitmq-default, broker: {cluster_partition_handling: autoheal}}
  rabbitmq-pause-minority: {like: rabbitmq-default, broker: {cluster_partition_handling: pause_minority}}
  rabbitmq-3.3-pause-minority: {like: rabbitmq-pause-minority, version: "3.3"}
faults:
  - {name: cut, at: 10s, duration: 25s, action: partition, selector: n1}
expect:
  all: [corrupted == 0, phantom == 0, violations == 0]
  rabbitmq-default:
    - check: split_brain >= 15s
      because:
        en: "both sides confirm messages once they have detected the partition"
        zh: "发现分区后，两侧都在确认消息"
    - check: duplicates >= 500
      because: {en: "messages that both sides hold are delivered by both", zh: "两侧都持有的消息会各投递一次"}
  rabbitmq-autoheal:
    - check: lost.discarded-after-partition >= 500
      because:
        en: "the losing side restarts and discards the messages that only it accepted"
        zh: "失败的一侧重启，并丢弃只有它接收过的消息"
  rabbitmq-pause-minority:
    - check: lost == 0
      because:
        en: "the minority pauses, and confirms nothing on its own before that"
        zh: "少数派会暂停，在暂停之前也不会单独确认消息"
    - check: split_brain == 0s
      because: {en: "only one side confirms messages at any time", zh: "任何时刻都只有一侧在确认消息"}
  rabbitmq-3.3-pause-minority:
    - check: lost >= 1
      because:
        en: "before 3.3.5 the minority confirms messages between detecting the partition and pausing"
        zh: "3.3.5 之前，少数派从发现分区到暂停的这段时间内仍会确认消息"
allowProblems: {rabbitmq-default: [stuck]}
