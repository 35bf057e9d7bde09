# yaml-language-server: $schema=./scenario.schema.json
name: three-duplicates
title: {en: "A lost acknowledgement and a consumer's crash: where duplicates come from", zh: "确认丢失与消费者宕机：重复消息从何而来"}
lesson:
  en: >-
    A producer that gets no acknowledgement retries, although the broker may have the message. An idempotent producer numbers its
    messages, so the broker stores the retry only once. That does not help a consumer that crashes before it commits: it processes those
    messages again.
  zh: >-
    生产者收不到确认就会重试，即使 broker 可能已经保存了消息。幂等生产者给消息编号，broker 因此不会重复保存。但如果消费者在提交 offset 之前宕机，幂等也无济于事，这些消息会被再次处理。
teaches: [M03]
seed: 1
duration: 20s
drain: {quiet: 5s}
network: {latency: 10ms, jitter: 0ms}
# The producers send a few messages in short bursts, so that a fault meets the same ones with every seed.
streams:
  - name: orders
    messageSize: 256B
    producers:
      - rate: [{from: 1s, rate: 10}, {from: 1200ms, rate: 0}, {from: 3s, rate: 10}, {from: 3100ms, rate: 0}, {from: 10s, rate: 10}, {from: 10200ms, rate: 0}]
    consumers: [{start: 500ms}]  # joining starts the commit timer, so the crash comes just before the second commit
systems:
  not-idempotent:
    model: kafka
    version: "4.1"
    brokers: 1
    controllers: 1
    topic: {replication.factor: 1}
    broker: {offsets.topic.replication.factor: 1, offsets.topic.num.partitions: 1, group.initial.rebalance.delay.ms: 0}
    producer: {enable.idempotence: false, linger.ms: 0, request.timeout.ms: 1000}
    consumer: {session.timeout.ms: 6000}
  idempotent: {like: not-idempotent, producer: {enable.idempotence: true}}
  consumer-crash: {like: idempotent}
faults:
  - {name: no-ack, at: 2s, duration: 3s, action: partition, between: [broker-1, producer-0], direction: from}
  - {name: crash, at: 10300ms, duration: 1s, action: client-crash, selector: consumer-0, systems: [consumer-crash]}
expect:
  all: [lost == 0]
  not-idempotent:
    - check: duplicates == 1
      because: {en: "the broker appends the retry again", zh: "broker 把重试的消息又写了一遍"}
  idempotent:
    - check: duplicates == 0
      because: {en: "the broker recognises the sequence number", zh: "broker 通过序列号识别出重复"}
  consumer-crash:
    - check: duplicates == 2
      because: {en: "the consumer resumes at the offset that it had committed", zh: "消费者从上次提交的 offset 继续消费"}
