# row: 55, 56
name: row-56-kraft-rolling-restart
title: Brokers restart one after the other, in order; then the preferred leader is elected
lesson: >-
  A broker that says that it wants to stop is relieved of its leaderships and waits until every other broker knows; so
  nobody waits for a session, and when it is back it registers at once.
duration: 90s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  kafka:
    version: "3.9"
    coordination: kraft
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  kafka-4.1: {like: kafka, version: "4.1"}
operations:
  - {at: 10s, do: restart, order: [broker-1, broker-2, broker-3], wait: in-sync}
  - {at: 80s, do: preferred-election}
expect:
  all:
    - {check: writes_stopped < 2s, because: "E + C only; up to 0.5 s until brokers know of a change, and one refresh of metadata"}
    - {check: elections in 2..4, because: "each leader that stops, and the preferred one at the end"}
    - lost == 0
    - duplicates == 0
    - reordered == 0
