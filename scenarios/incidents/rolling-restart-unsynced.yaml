# yaml-language-server: $schema=../scenario.schema.json
name: rolling-restart-unsynced
x-source: 'Vanlightly, RabbitMQ vs Kafka part 5; rabbitmq.com ha.html, Stopping Nodes and Synchronisation'
x-class: allowed
title: {en: "A rolling restart with unsynchronised mirrors", zh: "镜像未同步时的滚动重启"}
lesson:
  en: >-
    A restarted node rejoins as an empty mirror, and with manual ha-sync-mode it never receives the backlog. In a
    rolling restart, the last complete replica stops in the third step. If ha-promote-on-shutdown is always, an empty
    mirror is promoted and the backlog is lost. With the default, the queue is unavailable until that node returns.
    Automatic synchronisation avoids both.
  zh: >-
    节点重启后会以空镜像的身份重新加入；ha-sync-mode 为 manual 时，它不会同步积压的消息。滚动重启进行到第三台时，最后一个完整的副本下线。如果 ha-promote-on-shutdown 为 always，空镜像会被提升，积压的消息全部丢失；使用默认值时，队列在该节点恢复之前不可用。自动同步可以同时避免这两个问题。
teaches: [B03, B02]
seed: 1
duration: 75s
streams:
  - name: q
    home: n1
    backlog: {messages: 1000}
    producers: [{count: 2, rate: 50}]
    consumers: [{at: n3, start: drain}]
hardware: cloud-ssd
systems:
  rabbitmq-manual:
    model: rabbitmq
    version: "3.12"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    policy: {ha-mode: all, ha-sync-mode: manual}
    producer: {confirms: true, delivery_mode: 2}
  rabbitmq-manual-always: {like: rabbitmq-manual, policy: {ha-promote-on-shutdown: always}}
  rabbitmq-automatic: {like: rabbitmq-manual, policy: {ha-sync-mode: automatic}}
operations:
  - {at: 10s, do: restart, order: [n1, n2, n3], wait: ready, pause: 5s}
expect:
  all: [corrupted == 0, phantom == 0, violations == 0]
  rabbitmq-manual:
    - check: lost == 0
      because:
        en: "the queue stops instead of promoting an unsynchronised mirror"
        zh: "队列会停止服务，而不是提升未同步的镜像"
    - check: write_outage in 4s..12s
      because: {en: "the queue is unavailable until that node has restarted", zh: "该节点重启完成之前队列不可用"}
  rabbitmq-manual-always:
    - check: lost.unsynced-mirror-promoted >= 1000
      because: {en: "an empty mirror is promoted", zh: "空镜像被提升为 master"}
  rabbitmq-automatic:
    - check: lost == 0
      because: {en: "each node is synchronised before the next one stops", zh: "每个节点同步完成之后才会停止下一个"}
    - check: write_outage < 2s
      because: {en: "a mirror is promoted each time", zh: "每次都有镜像被提升"}
