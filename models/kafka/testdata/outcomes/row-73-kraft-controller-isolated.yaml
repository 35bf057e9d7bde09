# row: 73
name: row-73-kraft-controller-isolated
title: The active controller is isolated with one broker
lesson: >-
  It resigns after 3 s without a majority (before 3.7 it goes on believing), and the others elect another; the broker that
  is with it is fenced 9 s after the new controller began, while everybody else goes on.
duration: 80s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  kafka:
    version: "3.9"
    coordination: kraft
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  kafka-3.6: {like: kafka, version: "3.6"}
  kafka-4.1: {like: kafka, version: "4.1"}
faults:
  - {name: cut, at: 10s..12s, duration: 40s, action: partition, selector: controller+broker-3}
expect:
  all:
    - {check: lost == 0, because: metadata is committed by a majority}
    - {check: elections == 0, because: "broker-3 follows; it is only fenced"}
    - check: writes_stopped in 9s..16s
      because: "the new controller is there after 2 to 4 s and fences broker-3 after a full session of 9 s; + up to 1.1 s (4.x) and 0.5 s"
    - {check: isr_min == 2, because: broker-3 is out}
    - duplicates == 0
