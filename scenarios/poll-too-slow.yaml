# yaml-language-server: $schema=./scenario.schema.json
name: poll-too-slow
title:
  en: "Processing one poll takes longer than max.poll.interval.ms"
  zh: "单次 poll 的处理时间超过 max.poll.interval.ms"
lesson:
  en: >-
    The heartbeat thread is alive, but processing is too slow, so the consumer leaves the group. Its late offset
    commit is rejected, and the whole batch is consumed again, by it or by another member, over and over. The fix is a
    smaller max.poll.records; nothing is wrong with the brokers.
  zh: >-
    心跳线程正常，但业务处理太慢，消费者因此主动退出消费者组。它随后提交位移时会被拒绝，整批消息由它自己或其他成员重新消费，如此反复。解决办法是调小 max.poll.records，broker 本身没有问题。
teaches: [M03, K36, K91]
seed: 1
duration: 45s
streams:
  - name: t0
    partitions: 2
    messageSize: 256B
    producers: [{count: 1, rate: 50, route: each}]
    consumers: [{group: g, process: 30ms, max.poll.interval.ms: 10000, max.poll.records: 500}]
    backlog: {messages: 1000}
hardware: cloud-ssd
systems:
  kafka-poll-500:
    model: kafka
    version: "3.9"
    brokers: 3
    coordination: kraft
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  kafka-poll-100: {like: kafka-poll-500, streams: [{name: t0, partitions: 2, messageSize: 256B, producers: [{count: 1, rate: 50, route: each}], consumers: [{group: g, process: 30ms, max.poll.interval.ms: 10000, max.poll.records: 100}], backlog: {messages: 1000}}]}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0, write_outage == 0s]
  kafka-poll-500:
    - check: duplicates >= 400
      because:
        en: "500 messages at 30 ms take 15 s, which exceeds the 10 s limit, so the batch is consumed again"
        zh: "500 条 × 30 毫秒 = 15 秒，超过了 10 秒的上限，整批消息会被重新消费"
  kafka-poll-100:
    - check: duplicates == 0
      because: {en: "each poll is processed in 3 s", zh: "每次 poll 的处理只需 3 秒"}
allowProblems: {kafka-poll-500: [reads-unrecovered, waiting]}
