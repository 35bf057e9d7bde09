# row: 4, 6, 7, 70
name: row-04-kraft-leader-killed
title: The leader is killed, KRaft
lesson: >-
  The active controller fences a broker 9 s after its last heartbeat, and the same batch of records names a new leader.
  With acks=1 the tail that no follower had fetched is lost; with acks=all nothing is.
duration: 45s
workload: {producersPerTopic: 2, producerRate: 200, messageSize: 256B}
systems:
  acks-all:
    model: kafka
    version: "3.9"
    coordination: kraft
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  acks-1: {like: acks-all, producer: {acks: 1}}
  kafka-3.6: {like: acks-all, version: "3.6"}
  kafka-4.1: {like: acks-all, version: "4.1"}
  combined: {like: acks-all, controllers: combined, brokers: 4, assignment: [[4, 1, 2]]}
faults:
  - {name: crash, at: 10s..12s, duration: 25s, action: kill, selector: primary}
expect:
  all:
    - check: writes_stopped in 6900ms..11500ms
      because: "D = 7 to 9 s (4.1: + up to 1.125 s until stale brokers are looked for) + E = up to 0.5 s until brokers know of the commit + C = up to 1 s"
    - {check: elections in 1..2, because: "one election; the preferred leader returns only after 300 s"}
  acks-1:
    - {check: lost.unreplicated-tail == lost, because: "only what no follower had fetched may be lost"}
    - {check: lost <= 20, because: "200/s for one fetch round trip"}
  acks-all: [lost == 0, duplicates == 0, reordered == 0]
  kafka-3.6: [lost == 0, duplicates == 0, reordered == 0]
  kafka-4.1: [lost == 0, duplicates == 0, reordered == 0]
  combined: [lost == 0, duplicates == 0, reordered == 0]
