name: follower-fetching
title: Consumers read from a follower in their rack
lesson: >-
  With RackAwareReplicaSelector the leader sends a consumer to an in-sync replica of its own rack; what it reads there lags by the
  follower's high watermark, up to replica.fetch.wait.max.ms. When that replica is gone, it goes back to the leader.
duration: 60s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  near:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    broker: {replica.selector.class: RackAwareReplicaSelector}
    hosts: {broker-1: {broker.rack: a}, broker-2: {broker.rack: b}, broker-3: {broker.rack: c}}
    producer: {acks: all}
    consumer: {client.rack: b}
  leader: {like: near, consumer: {client.rack: d}}
faults:
  - {name: cut, at: 10s, duration: 15s, action: partition, between: [consumer-0, broker-1]}
  - {name: crash, at: 40s, duration: 20s, action: kill, selector: broker-2}
expect:
  all:
    - {check: lost == 0, because: min.insync.replicas}
    - {check: skipped == 0, because: a consumer keeps its position when it changes the replica}
    - {check: duplicates == 0, because: a consumer keeps its position when it changes the replica}
    - {check: elections == 0, because: the leader lives}
  near:
    - {check: reads_stopped < 1500ms, during: cut, because: it does not read from the leader}
    - {check: e2e_p50 > leader.e2e_p50, during: steady, because: the follower hears of the high watermark a fetch later}
  leader:
    - {check: reads_stopped > 10s, during: cut, because: "nobody is in its rack, so it reads from the leader, from which it is cut"}
