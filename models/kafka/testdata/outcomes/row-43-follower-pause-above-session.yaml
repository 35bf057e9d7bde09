# row: 43
name: row-43-follower-pause-above-session
title: A follower is frozen for longer than its session
lesson: acks=all and the readers wait until the controller takes it out of the ISR.
duration: 80s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  acks-all:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
faults:
  - {name: freeze, at: 10s..12s, duration: 40s, action: pause, selector: broker-2}
expect:
  acks-all:
    - {check: lost == 0, because: the leader lives}
    - {check: elections == 0, because: the leader lives}
    - {check: duplicates == 0, because: the stall is shorter than request.timeout.ms}
    - {check: writes_stopped in 11s..21s, because: "D = 12 to 20 s + E; a ping may be on its way at the pause"}
    - {check: isr_min == 2, because: it is out and comes back after it woke up}
