# row: 35
name: row-35-follower-one-way
title: Only packets from one follower to the leader are dropped
lesson: >-
  The follower hears the leader, but its fetches do not arrive: the same as a cut in both directions.
duration: 120s
slo: 200ms # so that short interruptions count
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  acks-all:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  acks-1: {like: acks-all, producer: {acks: 1}}
  lag-10s: {like: acks-all, broker: {replica.lag.time.max.ms: 10000}}
faults:
  - {name: cut, at: 10s..12s, duration: 60s, action: partition, between: [broker-2, broker-1], direction: from}
expect:
  all:
    - {check: lost == 0, because: the leader stays}
    - {check: elections == 0, because: the controller sees every broker}
    - {check: isr_min == 2, because: the other follower stays in}
    - {check: isr_shrinks == 1, because: "one shrink; after the heal the follower catches up and is taken back"}
  acks-all:
    - {check: writes_stopped in 29s..47s, because: "L = 30 s, looked at every L/2: 30 to 45 s + AlterPartition + back-off"}
    - {check: duplicates == 0, because: the producer is idempotent}
    - {check: reordered == 0, because: sequence numbers}
  acks-1:
    - {check: writes_stopped == 0s, because: the leader answers alone}
    - {check: reads_stopped in 29s..46s, because: the high watermark waits for the same shrink}
  lag-10s:
    - {check: writes_stopped in 9s..17s, because: "L = 10 s: 10 to 15 s + AlterPartition + back-off"}
