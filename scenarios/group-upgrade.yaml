# yaml-language-server: $schema=./scenario.schema.json
name: group-upgrade
title: {en: "Rolling migration of a consumer group to the new protocol", zh: "消费者组滚动迁移到新协议"}
lesson:
  en: >-
    Consumers that use the new protocol join one by one, and an old consumer is shut down each time. Since 4.0 the
    broker converts the group online and supports both kinds of member, so consumption never stops. If
    group.consumer.migration.policy is disabled, the default before 4.0, new consumers are rejected while any old one
    remains. After the last old one is shut down, nothing is consumed.
  zh: >-
    使用新协议的消费者逐个加入，每加入一个就关闭一个旧消费者。从 4.0 起，broker 可以在线转换消费者组，新旧成员能够共存，消费不会中断。如果 group.consumer.migration.policy 为 disabled（4.0 之前的默认值），只要还有旧成员，新成员就会被拒绝；最后一个旧成员关闭后，消费就完全停止了。
teaches: [K15]
seed: 1
duration: 90s
streams:
  - name: t0
    partitions: 6
    messageSize: 256B
    producers: [{count: 1, rate: 90, route: each}]
    consumers:
      - {count: 2, group: g}
      - {count: 1, group: g, start: 10s, group.protocol: consumer}
      - {count: 1, group: g, start: 30s, group.protocol: consumer}
hardware: cloud-ssd
systems:
  kafka:
    version: "4.1"
    brokers: 3
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  kafka-no-migration: {like: kafka, broker: {group.consumer.migration.policy: disabled}}
faults:
  - {name: first, at: 20s..22s, action: stop, selector: consumer-0}
  - {name: second, at: 40s..42s, action: stop, selector: consumer-1}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0, write_outage == 0s]
  kafka:
    - check: reads_stopped == 0s
      because: {en: "old and new members consume side by side", zh: "新旧成员可以同时消费"}
    - check: read_outage <= 11s
      because: {en: "a partition that moves waits for one or two heartbeats", zh: "迁移的分区要等一到两次心跳"}
  kafka-no-migration:
    - check: reads_stopped >= 45s
      because:
        en: "the new consumers failed with GROUP_ID_NOT_FOUND, and the old ones were shut down"
        zh: "新消费者因 GROUP_ID_NOT_FOUND 异常退出，旧消费者也已关闭"
