# yaml-language-server: $schema=./scenario.schema.json
name: quorum-minority
title: {en: "A quorum queue loses two members", zh: "仲裁队列的两个成员宕机"}
lesson:
  en: >-
    A quorum queue confirms a message when a majority of its members have it on disk. With two of three members down
    there is no majority, so the queue is unavailable until one of them returns, but confirmed messages are safe. A
    queue with five members survives two failures with almost no outage.
  zh: >-
    仲裁队列在多数成员落盘后才确认消息。三个成员中有两个宕机时不再有多数派，在其中一个恢复之前队列无法读写，但已确认的消息不会丢失。五个成员的队列可以容忍两个成员宕机，几乎没有中断。
teaches: [B09]
seed: 5
duration: 60s
workload: {messageSize: 1KiB}
streams:
  - name: t0
    home: n1
    producers: [{at: n1, stay: true, rate: 100}]
    consumers: [{at: n1, stay: true}]
systems:
  rabbitmq-quorum-3:
    model: rabbitmq
    version: "3.12.14"
    nodes: 3
    queue: {x-queue-type: quorum}
    producer: {confirms: true}
  rabbitmq-quorum-5:
    like: rabbitmq-quorum-3
    nodes: 5
    queue: {x-queue-type: quorum, x-quorum-initial-group-size: 5}
faults:
  - {name: two-down, at: 10s..12s, duration: 20s, action: kill, selector: n2+n3}
expect:
  all: [corrupted == 0, lost == 0, violations == 0]
  rabbitmq-quorum-3:
    - check: write_outage in 20s..35s
      because:
        en: "one member out of three is not a majority; the fault lasts 20 s and a restart takes 4 to 9 s"
        zh: "三个成员只剩一个，不构成多数派；故障持续 20 秒，启动又需要 4 到 9 秒"
    - check: delivered_rate < 5/s
      during: fault
      because: {en: "no new message is committed, so none can be delivered", zh: "没有新消息被提交，也就没有消息可投递"}
  rabbitmq-quorum-5:
    - check: write_outage < 2s
      because: {en: "three members out of five are a majority", zh: "五个成员还剩三个，构成多数派"}
