# row: 42
name: row-42-leader-pause-above-session
title: The leader is frozen for longer than its session
lesson: >-
  Another broker is elected after D, but the producers' requests hang in the sockets of the frozen one until
  request.timeout.ms. When it wakes up, it cannot move its high watermark, and hears that it follows.
duration: 90s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  acks-all:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
faults:
  - {name: freeze, at: 10s..12s, duration: 50s, action: pause, selector: broker-1}
expect:
  acks-all:
    - {check: lost == 0, because: "what the frozen broker acknowledged, both followers had"}
    - {check: duplicates == 0, because: the producer is idempotent}
    - {check: reordered == 0, because: sequence numbers}
    - {check: elections == 1, because: "D = 12 to 20 s is shorter than the pause"}
    - {check: writes_stopped in 29s..34s, because: "max(D + E, request.timeout.ms = 30 s) + C"}
    - {check: split_brain == 0s, because: the old leader acknowledges nothing after it woke up}
