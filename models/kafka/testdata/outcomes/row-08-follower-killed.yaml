# row: 8, 9
name: row-08-follower-killed
title: A follower is killed
lesson: >-
  acks=all waits for every member of the ISR, also for a dead one, until the controller takes it out; with acks=1 the
  writer notices nothing, but readers wait as long for the high watermark.
duration: 60s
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
faults:
  - {name: crash, at: 10s..12s, duration: 40s, action: kill, selector: broker-2}
expect:
  all:
    - {check: lost == 0, because: the leader lives}
    - {check: elections == 0, because: the leader lives}
    - {check: isr_min == 2, because: the dead one is out}
  acks-all:
    - check: writes_stopped in 11s..21s
      because: "min(D + E, leader's shrink) = min(12 to 20 s + below 1 s, 30 to 45 s); a ping may be on its way at the crash"
    - {check: unknown == 0, because: the stall is shorter than request.timeout.ms}
    - {check: duplicates == 0, because: nothing is sent twice}
    - {check: reordered == 0, because: nothing is sent twice}
  acks-1:
    - {check: writes_stopped == 0s, because: the leader answers alone}
    - {check: reads_stopped in 11s..21s, because: "the high watermark waits for the dead follower as long as acks=all does"}
