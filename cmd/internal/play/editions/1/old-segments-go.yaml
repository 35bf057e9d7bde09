# yaml-language-server: $schema=./scenario.schema.json
name: old-segments-go
title:
  en: "Retention deletes old segments whether or not they were consumed"
  zh: "日志段过期就会删除，无论是否已被消费"
lesson:
  en: >-
    Kafka deletes a whole log segment once its newest message is older than retention.ms (one week by default),
    whether or not it has been consumed. A consumer that arrives later finds its offset out of range.
    auto.offset.reset then decides whether it resumes at the oldest remaining message or skips ahead to new messages.
  zh: >-
    日志段中最新的消息超过 retention.ms（默认一周）后，Kafka 就会删除整个日志段，无论消息是否已被消费。之后才来的消费者会发现位移越界，此时由 auto.offset.reset 决定是从现存最早的消息开始消费，还是直接跳到最新位置。
teaches: [K21, K20, M80]
seed: 1
duration: 60s
streams:
  - name: t0
    messageSize: 1KiB
    producers: [{rate: 100}]
    consumers: [{process: 0ms}]
hardware: cloud-ssd
systems:
  kafka-reader-keeps-up:
    model: kafka
    version: "3.9"
    coordination: kraft
    brokers: 3
    topic: {replication.factor: 3, min.insync.replicas: 2, segment.bytes: 1048576, retention.ms: 20000}
    broker: {log.retention.check.interval.ms: 5000}
    producer: {acks: all}
  kafka-reader-comes-late:
    like: kafka-reader-keeps-up
    streams: [{name: t0, messageSize: 1KiB, producers: [{rate: 100}], consumers: [{start: drain}]}]
  kafka-late-earliest:
    like: kafka-reader-comes-late
    consumer: {auto.offset.reset: earliest}
  kafka-kept-a-week:
    like: kafka-reader-comes-late
    topic: {retention.ms: 604800000}
expect:
  all: [corrupted == 0, phantom == 0]
  kafka-reader-keeps-up:
    - check: lost == 0
      because: {en: "the consumer read the messages before they were deleted", zh: "消息在被删除之前已经消费"}
  kafka-reader-comes-late:
    - check: lost.retention == lost
      because: {en: "the messages were deleted before they were consumed", zh: "消息还没有被消费就已删除"}
  kafka-late-earliest:
    - check: lost <= 0.8 * kafka-reader-comes-late.lost
      because: {en: "the consumer reads the messages that remain", zh: "消费者还能读到未被删除的消息"}
  kafka-kept-a-week:
    - check: lost == 0
      because: {en: "no message is a week old", zh: "没有消息超过一周"}
