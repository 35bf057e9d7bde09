# row: 20
name: row-20-follower-power-loss
title: A follower's machine loses power and is back at once
lesson: >-
  It cannot register again before its old session has ended, and so is out of the ISR before it can come back with a
  shorter log.
duration: 70s
boot: {os: 1s, kafka: 1s}
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  kafka:
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
faults:
  - {name: dark, at: 30s..32s, duration: 1s, action: power-loss, crash: all, selector: broker-2}
expect:
  kafka:
    - {check: lost == 0, because: "the leader and broker-3 have it"}
    - {check: elections == 0, because: the leader lives}
    - {check: isr_min == 2, because: broker-2 was out of the ISR in between}
    - {check: reordered == 0, because: nothing moved}
    - {check: writes_stopped in 11s..21s, because: "D = 12 to 20 s + E, although the machine is back after 3 s"}
