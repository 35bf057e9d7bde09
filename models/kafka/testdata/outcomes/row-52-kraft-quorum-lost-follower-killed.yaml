# row: 52
name: row-52-kraft-quorum-lost-follower-killed
title: The metadata quorum is lost, then a follower dies
lesson: Nobody can take the dead follower out of the ISR, so acks=all waits until the quorum is back; acks=1 does not wait.
duration: 75s
slo: 200ms # so that short interruptions count
workload: {producersPerTopic: 1, producerRate: 100, messageSize: 256B}
systems:
  acks-all:
    model: kafka
    version: "3.9"
    coordination: kraft
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  acks-1: {like: acks-all, producer: {acks: 1}}
faults:
  - {name: quorum, at: 10s, duration: 30s, action: kill, selector: controller-1+controller-2}
  - {name: follower, at: 15s, duration: 55s, action: kill, selector: replica}
expect:
  all: [lost == 0, elections == 0]
  acks-all:
    - check: writes_stopped in 30s..44s
      because: "25 s until the controllers start + 5 s of boot + an election of 1 to 4 s + the new session of 9 s; or the leader's own shrink, 30 to 45 s after the follower died, if the quorum is back by then"
  acks-1:
    - {check: writes_stopped == 0s, because: "the leader answers alone"}
    - {check: reads_stopped in 30s..44s, because: "the high watermark waits like acks=all"}
