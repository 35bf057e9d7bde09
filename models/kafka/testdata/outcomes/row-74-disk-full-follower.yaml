# row: 74
# The disk of a follower is full: it ends as if it were killed, and acks=all waits until the controller has taken it
# out of the ISR, as in row 8.
name: row-74-disk-full-follower
title: A follower's disk is full
duration: 60s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 1KiB}
systems:
  kafka:
    version: "3.9"
    coordination: zookeeper
    controller: broker-3
    topic: {min.insync.replicas: 2}
    producer: {acks: all}
faults:
  - {name: full, at: 10s..12s, duration: 35s, action: disk-full, free: 0B, selector: broker-2, boot: 2s}
expect:
  kafka:
    - {check: lost == 0, because: the leader and the other follower have everything}
    - {check: elections == 0, because: the leader lives}
    - {check: isr_min == 2, because: the follower is out}
    - {check: writes_stopped in 11s..21s, because: "min(D + E, leader's shrink) = min(12 to 20 s + below 1 s, 30 to 45 s)"}
    - {check: unknown == 0, because: the stall is shorter than request.timeout.ms}
