# row: 3, 4, 6, 7, 69, 70
name: row-03-leader-killed
title: The leader is killed, under each level of acks, with and without idempotence
lesson: >-
  Everybody waits for the end of the ZooKeeper session. acks=0 and acks=1 lose what no follower had fetched; acks=all
  loses nothing; without idempotence what was stored but not answered is stored again.
duration: 60s
workload: {producersPerTopic: 4, producerRate: 400, messageSize: 256B}
network: {latency: 5ms, jitter: 500us}
systems:
  acks-0:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: 0}
  acks-1: {like: acks-0, producer: {acks: 1}, streams: [{name: t0, messageSize: 256B, producers: [{count: 4, rate: 1000}], consumers: [{count: 1}]}]}
  all-min-1: {like: acks-0, topic: {min.insync.replicas: 1}, producer: {acks: all}}
  all-min-2: {like: acks-0, producer: {acks: all}}
  all-not-idempotent: {like: acks-0, producer: {acks: all, enable.idempotence: false}}
faults:
  - {name: crash, at: 10s..12s, duration: 40s, action: kill, selector: primary}
expect:
  all:
    - check: writes_stopped in 12s..23s
      because: "D = 12 to 20 s (session of 18 s, pinged every 6 s, rounded up to 2 s); E below 1 s; C: back-off of at most 1.2 s + a round trip"
  acks-0:
    - {check: lost in 1..60, because: "400/s x (10 ms to the broker + 20 ms until a follower has it), in socket, queue and tail, all producers"}
    - {check: violations == 0, because: "acks=0 allows it: what a socket, a queue or the leader alone held"}
  acks-1:
    - {check: lost in 1..40, because: "1000/s x a fetch round of 10 to 20 ms, and what its batches hold beside"}
    - {check: lost.unreplicated-tail == lost, because: the new leader never had it; no consumer had seen it either}
  all-min-1:
    - {check: lost == 0, because: "the ISR was full, and one of it is elected"}
    - {check: duplicates == 0, because: followers rebuilt the producer's state from its batches}
    - {check: reordered == 0, because: sequence numbers}
  all-min-2:
    - {check: lost == 0, because: "the ISR was full, and one of it is elected"}
    - {check: duplicates == 0, because: followers rebuilt the producer's state from its batches}
    - {check: reordered == 0, because: sequence numbers}
  all-not-idempotent:
    - {check: lost == 0, because: acks=all does not rest on idempotence}
    - {check: duplicates in 1..100, because: "what followers had and the client had no answer for: at most 5 requests of 4 producers"}
