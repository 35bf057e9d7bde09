# row: 27, 28, 30
name: row-27-leader-cut-from-followers
title: The leader is cut from both followers only
lesson: >-
  ZooKeeper, controller and clients still see the leader, so that nobody is elected. The leader takes the followers out
  of its ISR; with min.insync.replicas=2 that closes the partition until the heal, though a majority is healthy.
duration: 120s
slo: 200ms # so that short interruptions count
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  acks-1:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    brokers: 4
    controller: broker-4
    assignment: [[1, 2, 3]]
    topic: {replication.factor: 3, min.insync.replicas: 1}
    producer: {acks: 1}
  all-min-1: {like: acks-1, producer: {acks: all}}
  all-min-1-not-idempotent: {like: acks-1, producer: {acks: all, enable.idempotence: false}}
  all-min-2: {like: acks-1, topic: {min.insync.replicas: 2}, producer: {acks: all}}
faults:
  - {name: cut, at: 10s..12s, duration: 60s, action: partition, between: [broker-1, broker-2+broker-3]}
expect:
  all:
    - {check: lost == 0, because: the leader stays}
    - {check: elections == 0, because: the controller sees every broker}
  acks-1:
    - {check: writes_stopped == 0s, because: the leader answers alone}
    - {check: reads_stopped in 29s..46s, because: "the high watermark waits for the shrink: L = 30 s, looked at every L/2"}
  all-min-1:
    - {check: writes_stopped in 29s..47s, because: "shrink after 30 to 45 s + AlterPartition + a back-off of at most 1.2 s"}
    - {check: isr_min == 1, because: the leader alone}
    - {check: duplicates == 0, because: the producer is idempotent}
    - {check: reordered == 0, because: sequence numbers}
  all-min-1-not-idempotent:
    - {check: writes_stopped in 29s..47s, because: "shrink after 30 to 45 s + AlterPartition + a back-off of at most 1.2 s"}
    - {check: duplicates >= 1, because: "request.timeout.ms = 30 s fires before the shrink, and what is in the log is sent again"}
  all-min-2:
    - {check: duplicates == 0, because: the producer is idempotent}
    - {check: reordered == 0, because: sequence numbers}
    - check: writes_stopped in 60s..76s
      because: "until the heal after 60 s; then the followers' next try (connection set-up repeated after 1, 2, 4, 8 s) + catch-up + a back-off of at most 1.2 s"
