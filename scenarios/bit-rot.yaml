# yaml-language-server: $schema=./scenario.schema.json
name: bit-rot
title:
  en: "Bit rot in an old log segment goes unnoticed until a consumer reads it"
  zh: "旧日志段发生比特翻转：直到被消费时才会发现"
lesson:
  en: >-
    A partition is a directory of log segments, and the leader serves their bytes without checking them. A flipped bit
    in a closed segment affects neither writes nor replication, but a consumer that reaches it rejects the batch on
    its checksum and gets stuck. The same damage on a follower is harmless until that follower becomes the leader.
    Replication copies new data; it does not repair old data.
  zh: >-
    分区是由多个日志段文件组成的目录，leader 发送数据时不做校验。已关闭的日志段中翻转一个比特，不影响写入和复制，但消费者读到这里会因校验和错误而卡住。同样的损坏若发生在 follower 上，在它成为 leader 之前没有任何影响。副本机制只复制新数据，不修复旧数据。
teaches: [K03, M01]
seed: 1
duration: 30s
drain: {quiet: 20s, limit: 1m}
streams:
  - name: t0
    messageSize: 1KiB
    backlog: {messages: 400}
    producers: [{count: 2, rate: 100}]
    consumers: [{start: drain, group: late}]
hardware: cloud-ssd
systems:
  kafka-leader:
    model: kafka
    version: "3.9"
    brokers: 3
    coordination: zookeeper
    controller: broker-3
    topic: {replication.factor: 3, min.insync.replicas: 2, segment.bytes: 102400}
    producer: {acks: all}
  kafka-follower: {like: kafka-leader}
faults:
  - {name: rot, at: 10s, action: disk-corrupt, path: "kafka-logs/t0-0/00000000000000000000.log", what: flip, offset: 3000, bytes: 1, selector: broker-1, systems: [kafka-leader]}
  - {name: rot-elsewhere, at: 10s, action: disk-corrupt, path: "kafka-logs/t0-0/00000000000000000000.log", what: flip, offset: 3000, bytes: 1, selector: broker-2, systems: [kafka-follower]}
expect:
  all: [elections == 0, isr_min == 3]
  kafka-leader:
    - check: write_outage == 0s
      because:
        en: "only an old segment is damaged, and writes go to the active segment"
        zh: "损坏的是旧日志段，而写入发生在活跃日志段"
    - check: lost >= 1
      because:
        en: "the leader serves a batch that fails the consumer's checksum"
        zh: "leader 返回的批次无法通过消费者的校验"
  kafka-follower:
    - check: lost == 0
      because: {en: "consumers do not read from the follower", zh: "消费者不从 follower 读取"}
allowProblems: {kafka-leader: [waiting]}
