# yaml-language-server: $schema=./scenario.schema.json
name: acks-ladder
title:
  en: "The leader crashes: acks=0, acks=1 and acks=all compared"
  zh: "leader 宕机：对比 acks=0、acks=1 与 acks=all"
lesson:
  en: >-
    With acks=1 the leader acknowledges a message as soon as it is in its own log, and the followers fetch it one
    round trip later. At 5,000 messages/s over a 2 ms link, some acknowledged messages are not yet replicated
    when the leader crashes, and they are lost. With acks=all the leader waits for all in-sync replicas, so nothing is
    lost, at the cost of latency: each request waits for the followers, and later ones queue behind it.
    With acks=0 the application even counts messages as sent that never left its socket.
  zh: >-
    acks=1 时，leader 写入本地日志后立即确认，follower 要再过一个网络往返才能拉取到。在链路延迟 2 毫秒、每秒 5,000 条的负载下，leader 宕机时会有一些已确认的消息尚未复制，因而丢失。acks=all 要等所有同步副本写入，所以不丢消息，代价是延迟：每个请求都要等 follower，后续请求还要排队。acks=0 时，连还没离开 socket 的消息也会被应用当作发送成功。
teaches: [K02, K03, K111, K103]
seed: 7
duration: 20s
streams:
  - name: t0
    partitions: 2
    messageSize: 256B
    producers: [{count: 10, rate: [{from: 0s, rate: 500}, {from: 4s, rate: 5000}, {from: 9s, rate: 500}]}]   # peak load around the crash
    consumers: [{}]
hardware: cloud-ssd
network: {latency: 2ms, jitter: 200us}
systems:
  kafka-acks0:
    model: kafka
    version: "3.9"
    brokers: 3
    coordination: zookeeper
    assignment: [[1, 2, 3], [1, 3, 2]]   # both partitions have the same leader, but fail over to different followers
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: 0}
  kafka-acks1: {like: kafka-acks0, producer: {acks: 1}}
  kafka-acks-all: {like: kafka-acks0, producer: {acks: all}}
faults:
  - name: crash
    at: 6s..8s
    duration: 5s
    action: kill
    selector: primary
expect:
  all: [corrupted == 0, phantom == 0]
  kafka-acks0:
    - check: lost > 0
      because: {en: "with acks=0 the producer never waits for an acknowledgement", zh: "acks=0 时生产者不等待任何确认"}
  kafka-acks1:
    - check: lost > 0
      seed: 7  # a crash just after both followers have fetched loses nothing
      because:
        en: "the leader acknowledged messages that no follower had fetched"
        zh: "leader 已确认的部分消息还没有被任何 follower 拉取"
    - check: lost.unreplicated-tail == lost
      because:
        en: "only the unreplicated tail of the crashed leader's log can be lost"
        zh: "只有宕机 leader 日志中未复制的尾部可能丢失"
    - check: lost < 100
      because:
        en: "at 5,000 messages/s, at most one 4 ms round trip and one fetch are unreplicated"
        zh: "每秒 5,000 条时，未复制的消息不超过一个往返（4 毫秒）加一次拉取的量"
  kafka-acks-all:
    - check: lost == 0
      because:
        en: "the new leader was in the ISR, so it has every acknowledged message"
        zh: "新 leader 来自 ISR，拥有全部已确认的消息"
    - check: p50 >= 1.5 * kafka-acks1.p50
      during: steady
      because: {en: "the acknowledgement waits for the followers' next fetch", zh: "确认要等 follower 完成下一次拉取"}
allowProblems: {all: [exited]}
