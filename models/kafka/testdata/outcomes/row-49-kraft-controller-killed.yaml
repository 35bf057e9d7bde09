# row: 49
name: row-49-kraft-controller-killed
title: The active controller is killed
lesson: >-
  Brokers serve on; only changes of metadata wait for the next election in the quorum. A broker that died with it gets a
  full new session from the new controller.
duration: 50s
slo: 200ms # so that short interruptions count
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  kafka:
    version: "3.9"
    coordination: kraft
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  kafka-3.6: {like: kafka, version: "3.6"}
  kafka-4.1: {like: kafka, version: "4.1"}
  with-the-leader: {like: kafka}
faults:
  - {name: crash, at: 10s..12s, duration: 25s, action: kill, selector: controller}
  - {name: leader, at: 12s, duration: 25s, action: kill, selector: primary, systems: [with-the-leader]}
expect:
  all: [lost == 0, duplicates == 0]
  kafka:
    - {check: writes_stopped == 0s, because: "no ISR has to change"}
    - {check: elections == 0, because: "no broker is fenced: sessions start anew"}
  kafka-3.6: [writes_stopped == 0s, elections == 0]
  kafka-4.1: [writes_stopped == 0s, elections == 0]
  with-the-leader:
    - check: writes_stopped in 9s..14500ms
      because: "the new controller is there 2 to 4 s after the old one died and gives the dead broker 9 s; + E + C"
