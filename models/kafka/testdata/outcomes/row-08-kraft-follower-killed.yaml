# row: 8, 9
name: row-08-kraft-follower-killed
title: KRaft, a follower is killed
lesson: >-
  acks=all waits for every member of the ISR, also for a dead one, until the controller fences it; with acks=1 readers
  wait as long for the high watermark.
duration: 60s
slo: 200ms # so that short interruptions count
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  acks-all:
    model: kafka
    version: "3.9"
    coordination: kraft
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  acks-1: {like: acks-all, producer: {acks: 1}}
faults:
  - {name: crash, at: 10s..12s, duration: 40s, action: kill, selector: broker-2}
expect:
  all:
    - {check: lost == 0, because: the leader lives}
    - {check: elections == 0, because: the leader lives}
    - {check: isr_min == 2, because: the dead one is out}
  acks-all:
    - {check: writes_stopped in 6900ms..10s, because: "min(D + E, leader's shrink) = 7 to 9 s + below 0.5 s"}
    - {check: duplicates == 0, because: nothing is sent twice}
    - {check: reordered == 0, because: nothing is sent twice}
  acks-1:
    - {check: writes_stopped == 0s, because: the leader answers alone}
    - {check: reads_stopped in 6900ms..10s, because: "the high watermark waits for the dead follower as long as acks=all does"}
