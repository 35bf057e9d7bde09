# yaml-language-server: $schema=./scenario.schema.json
name: durable-matrix
title:
  en: "What survives a node restart: durable queues and persistent messages"
  zh: "节点重启后消息还在吗：队列持久化与消息持久化"
lesson:
  en: >-
    Durability is a property of the queue and persistence is a property of the message, and you need both. A
    non-durable queue is deleted when its node stops, together with its persistent messages. A transient message in a
    durable queue does not survive even a graceful restart. Only a publisher confirm tells you that a message has been
    stored.
  zh: >-
    durable 是队列的属性，persistent 是消息的属性，两者缺一不可。非持久化队列在节点停止时被删除，其中的持久化消息也一并丢失；持久化队列中的非持久化消息，即使正常重启也会丢失。只有收到发布确认，才能确定消息已经保存。
teaches: [B06, B55]
seed: 1
duration: 35s
streams:
  - name: q
    home: n1
    backlog: {messages: 300}
    producers: [{count: 1, rate: 100, at: n2}]
    consumers: [{at: n3, start: drain}]
hardware: cloud-ssd
systems:
  rabbitmq-all-three:
    model: rabbitmq
    version: "3.12"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    producer: {confirms: true, delivery_mode: 2}
  rabbitmq-transient: {like: rabbitmq-all-three, producer: {delivery_mode: 1}}
  rabbitmq-not-durable: {like: rabbitmq-all-three, queue: {durable: false}}
faults:
  - {name: restart, at: 10s..12s, duration: 5s, action: stop, selector: home(q)}
expect:
  all: [corrupted == 0, phantom == 0, violations == 0]
  rabbitmq-all-three:
    - check: lost == 0
      because:
        en: "the queue is durable, and the messages are persistent and confirmed"
        zh: "队列和消息都已持久化，并且消息已确认"
    - check: redelivered == 0
      because:
        en: "after a graceful shutdown no message is marked as redelivered"
        zh: "正常关闭后，消息不会被标记为重新投递"
  rabbitmq-transient:
    - check: lost in 1250..1550
      because:
        en: "the backlog of 300 and 10 to 12 s at 100 messages/s are transient and are not recovered"
        zh: "300 条积压和 10 到 12 秒内每秒 100 条的消息都未持久化，重启后无法恢复"
  rabbitmq-not-durable:
    - check: lost >= 1250
      because:
        en: "the queue and its messages are deleted when the node stops"
        zh: "节点停止时，队列连同其中的消息一起被删除"
allowProblems: {rabbitmq-not-durable: [writes-unrecovered]}
