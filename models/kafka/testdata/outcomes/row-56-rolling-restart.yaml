# row: 56
name: row-56-rolling-restart
title: Rolling restart with controlled shutdown
lesson: Leaderships move before a broker stops, so nobody waits for a session to end.
duration: 100s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  acks-all:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  acks-1: {like: acks-all, producer: {acks: 1}}
operations:
  - {name: roll, at: 5s, do: restart, order: [broker-1, broker-2, broker-3], wait: in-sync, pause: 5s}
expect:
  all:
    - {check: writes_stopped < 2s, because: "E + C at each move, C with back-offs up to 1 s; never D"}
    - {check: reads_stopped < 2s, because: "E + C at each move"}
    - {check: isr_min == 2, because: one broker at a time}
    - {check: elections >= 2, because: "broker-1 and broker-2 hand over; preferred leaders may come back by themselves"}
  acks-all:
    - {check: lost == 0, because: the new leader has what was acknowledged}
    - {check: duplicates == 0, because: the producer is idempotent}
    - {check: reordered == 0, because: sequence numbers}
  acks-1:
    - {check: lost <= 10, because: "100/s x one round of fetches at each move"}
    - {check: lost.unreplicated-tail == lost, because: only that}
