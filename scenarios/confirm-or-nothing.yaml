# yaml-language-server: $schema=./scenario.schema.json
name: confirm-or-nothing
title:
  en: "The queue's node crashes: publisher confirms, transactions or neither"
  zh: "队列所在节点宕机：对比发布确认、事务和两者都不用"
lesson:
  en: >-
    Without confirms a publisher gets no feedback. It sees no outage while messages are lost: those in the buffers of
    the crashed process, and all that are published while the node is down. With confirms the same crash loses
    nothing, and the publisher knows which messages to resend. Transactions are equally safe, but a message that
    cannot be accepted closes the whole channel. See price-of-confirms for the cost of each.
  zh: >-
    不开启发布确认时，发布者得不到任何反馈：它感知不到中断，但宕机进程缓冲区中的消息和节点宕机期间发布的消息都会丢失。开启发布确认后，同样的故障不会丢消息，发布者也知道需要重发哪些消息。事务同样安全，但只要有一条消息无法接收，整个 channel 就会被关闭。两者的性能代价见 price-of-confirms。
teaches: [B05, M01]
seed: 1
duration: 35s
streams:
  - name: q
    home: n1
    producers: [{count: 2, rate: 200, at: n2}]
    consumers: [{at: n3, start: drain}]
hardware: cloud-ssd
systems:
  rabbitmq-confirms:
    model: rabbitmq
    version: "3.12"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    producer: {confirms: true, delivery_mode: 2}
  rabbitmq-nothing: {like: rabbitmq-confirms, producer: {confirms: false}}
  rabbitmq-transactions: {like: rabbitmq-confirms, producer: {confirms: false, tx: true}}
faults:
  - {name: crash, at: 10s..12s, duration: 5s, action: kill, selector: home(q)}
expect:
  all: [corrupted == 0, phantom == 0, violations == 0]
  rabbitmq-confirms:
    - check: lost == 0
      because: {en: "a message is confirmed only after the fsync", zh: "消息在刷盘之后才被确认"}
    - check: write_outage in 9s..15s
      because: {en: "the publisher can see the outage", zh: "发布者能感知到中断"}
  rabbitmq-nothing:
    - check: lost >= 2000
      because:
        en: "at least 200 messages/s are dropped during the 11.8 to 12.8 s that the node is down"
        zh: "节点离线 11.8 到 12.8 秒，期间每秒 200 条消息全部被丢弃"
    - check: write_outage == 0s
      because: {en: "without confirms the publisher notices nothing", zh: "没有发布确认，发布者感知不到故障"}
  rabbitmq-transactions:
    - check: lost == 0
      because: {en: "tx.commit-ok gives the same guarantee as a confirm", zh: "tx.commit-ok 与发布确认提供相同的保证"}
