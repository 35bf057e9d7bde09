# yaml-language-server: $schema=./scenario.schema.json
name: read-from-follower
title: {en: "Consumers fetch from a follower in their own rack", zh: "消费者从同机架的 follower 拉取消息"}
lesson:
  en: >-
    Before Kafka 2.4 only the leader served consumers. With RackAwareReplicaSelector, a consumer that sets client.rack
    fetches from the in-sync replica in its rack. It sees messages slightly later, because a follower learns the high
    watermark one fetch after the leader. It keeps consuming when it cannot reach the leader. Producers still need the
    leader.
  zh: >-
    Kafka 2.4 之前只有 leader 能为消费者提供服务。配置 RackAwareReplicaSelector 后，设置了 client.rack 的消费者会从同机架的同步副本拉取消息。由于 follower 要晚一次拉取才能得知高水位，消息到达会稍晚一些。即使连不上 leader，消费也不受影响；但生产者仍然只能写 leader。
teaches: [K08, M02, K41]
seed: 1
duration: 35s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
hardware: cloud-ssd
systems:
  kafka-own-rack:
    model: kafka
    version: "3.9"
    brokers: 3
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    broker: {replica.selector.class: RackAwareReplicaSelector}
    hosts: {broker-1: {broker.rack: a}, broker-2: {broker.rack: b}, broker-3: {broker.rack: c}}
    producer: {acks: all}
    consumer: {client.rack: b, metadata.max.age.ms: 86400000}   # after this time it asks the leader again where to read
  kafka-leader: {like: kafka-own-rack, consumer: {client.rack: d}}
faults:
  - {name: cut, at: 10s, duration: 15s, action: partition, between: [consumer-0, broker-1]}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0, skipped == 0, duplicates == 0, elections == 0]
  kafka-own-rack:
    - check: read_outage < 1500ms
      during: cut
      because: {en: "the consumer does not fetch from the leader", zh: "消费者不从 leader 拉取"}
    - check: e2e_p50 > kafka-leader.e2e_p50
      during: steady
      because: {en: "a follower learns the high watermark one fetch later", zh: "follower 要晚一次拉取才能得知高水位"}
  kafka-leader:
    - check: reads_stopped > 10s
      because:
        en: "no replica is in the consumer's rack, so it depends on the unreachable leader"
        zh: "消费者所在机架没有副本，只能依赖连不上的 leader"
