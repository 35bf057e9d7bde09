name: follower-behind
title: The replica in a consumer's rack falls behind
lesson: >-
  A follower that is cut off from its leader serves what it has. The consumer asks the leader again after metadata.max.age.ms; until
  3.3.2 (KAFKA-14372) it is sent back to that follower, which still has the offset that the consumer wants, for as long as the cut lasts.
duration: 45s
workload: {producersPerTopic: 1, producerRate: 100, messageSize: 256B}
systems:
  kafka-2.8:
    model: kafka
    version: "2.8"
    coordination: zookeeper
    broker: {replica.selector.class: RackAwareReplicaSelector, replica.lag.time.max.ms: 4000}
    hosts: {broker-1: {broker.rack: a}, broker-2: {broker.rack: b}, broker-3: {broker.rack: c}}
    consumer: {client.rack: b, metadata.max.age.ms: 2000}
  kafka-3.6: {like: kafka-2.8, version: "3.6"}
  acks-1: {like: kafka-3.6, producer: {acks: 1}}
faults:
  - {name: cut, at: 10s, duration: 25s, action: partition, between: [broker-1, broker-2], clients: reach-all}
expect:
  all:
    - {check: lost == 0, because: the leader lives}
    - {check: skipped == 0, because: a consumer keeps its position when it changes the replica}
  kafka-2.8:
    - {check: reads_stopped >= 24s, because: it is read from the follower that is cut off}
  kafka-3.6:
    - {check: reads_stopped < 9s, because: "writes wait for the follower too, so a message waits only if it was acknowledged just before the cut"}
  acks-1:
    - {check: reads_stopped in 3s..9s, because: "until the follower has left the ISR, 4 s to 6 s, and the consumer asks the leader again"}
