# yaml-language-server: $schema=./scenario.schema.json
name: send-modes
title:
  en: "Synchronous and asynchronous sends over a slow link"
  zh: "高延迟链路上的同步发送与异步发送"
lesson:
  en: >-
    A thread that waits for each acknowledgement sends one message per round trip, however fast the broker is.
    Asynchronous sends overlap their round trips, and Kafka's producer also puts them into batches.
  zh: >-
    每发一条都等待确认的线程，一个往返只能发送一条消息，与 Broker 的速度无关。异步发送可以让多个往返重叠，Kafka 生产者还会把消息攒成批次。
teaches: [K104, R27, R36, M45]
duration: 4s
drain: {quiet: 3s}
network: {latency: 10ms}
workload: {producersPerTopic: 1, producerRate: 150, messageSize: 100B}
systems:
  kafka-async:
    model: kafka
    version: "4.1"
    brokers: 1
    controllers: 1
    broker: {offsets.topic.num.partitions: 1, offsets.topic.replication.factor: 1}
    topic: {replication.factor: 1}
  kafka-sync: {like: kafka-async, producer: {send: sync}}
  rocketmq-async: {model: rocketmq, version: "4.9", slaves: 0}
  rocketmq-sync: {like: rocketmq-async, producer: {send: sync}}
expect:
  kafka-async:
    - check: throughput > 140
      because: {en: "sends do not wait for each other", zh: "各次发送互不等待"}
  kafka-sync:
    - check: throughput < 55
      because: {en: "each send waits for a round trip", zh: "每次发送都要等一个往返"}
  rocketmq-async:
    - check: throughput > 140
      because: {en: "sends do not wait for each other", zh: "各次发送互不等待"}
  rocketmq-sync:
    - check: throughput < 55
      because: {en: "each send waits for a round trip", zh: "每次发送都要等一个往返"}
allowProblems: {kafka-sync: [failed-without-fault], rocketmq-sync: [failed-without-fault]}
