# yaml-language-server: $schema=./scenario.schema.json
name: three-losses
title: {en: "A message is lost at the producer, at the broker and at the consumer", zh: "消息分别在生产者、broker 和消费者处丢失"}
lesson:
  en: >-
    A message is lost wherever one side lets go of it before the next has it safely: a producer that does not wait for an acknowledgement,
    a leader that acknowledges before it has replicated, and a consumer that commits its offset before it has processed the message.
  zh: >-
    只要上一环节在下一环节稳妥接手之前就放手，消息就可能丢失：生产者不等确认，leader 没复制就确认，消费者没处理就提交 offset。
teaches: [M01]
seed: 1
duration: 36s
drain: {quiet: 5s}
network: {latency: 10ms, jitter: 0ms}
# The producers send a few messages in short bursts, so that a fault meets the same ones with every seed.
x-orders: &orders {name: orders, messageSize: 256B, consumers: [{}]}
systems:
  acks-0:
    model: kafka
    version: "4.1"
    brokers: 1
    controllers: 1
    topic: {replication.factor: 1}
    broker: {offsets.topic.replication.factor: 1, offsets.topic.num.partitions: 1}
    producer: {acks: 0, linger.ms: 0}
    streams:
      - <<: *orders
        producers:
          - rate: [{from: 1s, rate: 10}, {from: 1200ms, rate: 0}, {from: 3s, rate: 10}, {from: 3200ms, rate: 0}, {from: 5s, rate: 10}, {from: 5200ms, rate: 0}]
  acks-1:
    like: acks-0
    brokers: 2
    topic: {replication.factor: 2}
    broker: {offsets.topic.replication.factor: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500}
    producer: {acks: 1}
    streams:
      - <<: *orders
        producers:
          - rate: [{from: 7s, rate: 10}, {from: 7200ms, rate: 0}, {from: 9s, rate: 10}, {from: 9200ms, rate: 0},
                   {from: 16s, rate: 10}, {from: 16200ms, rate: 0}]
  commit-first:
    like: acks-0
    producer: {acks: all}
    consumer: {max.poll.records: 4, session.timeout.ms: 6000}
    streams:
      - <<: *orders
        producers: [{rate: [{from: 22s, rate: 10}, {from: 22600ms, rate: 0}]}]
        consumers: [{start: 20s, auto.offset.reset: earliest, ack: before, process: 1s}]
faults:
  - {name: link, at: 2s, duration: 2100ms, action: partition, between: [producer-0, broker-1], systems: [acks-0]}
  - {name: reset, at: 4s, duration: 200ms, action: reset, between: [producer-0, broker-1], systems: [acks-0]}
  - {name: lag, at: 8s, duration: 7s, action: partition, between: [broker-1, broker-2], systems: [acks-1]}
  - {name: leader, at: 10s, duration: 7s, action: kill, selector: broker-1, systems: [acks-1]}
  - {name: consumer, at: 25500ms, duration: 1s, action: client-crash, selector: consumer-0, systems: [commit-first]}
expect:
  all: [acked == 6]
  acks-0:
    - check: lost == 2
      because: {en: "the producer never learns that two requests did not arrive", zh: "生产者无从得知有两个请求没有送达"}
  acks-1:
    - check: lost.unreplicated-tail == 2
      because: {en: "the new leader never received two acknowledged messages", zh: "有两条已确认的消息从未到达新 leader"}
  commit-first:
    - check: skipped >= 1
      because: {en: "the committed offset is past messages that were not processed", zh: "已提交的 offset 越过了尚未处理的消息"}
