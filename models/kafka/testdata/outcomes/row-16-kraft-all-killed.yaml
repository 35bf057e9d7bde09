# row: 16
name: row-16-kraft-all-killed
title: All replicas are killed together, KRaft with the controllers alive
lesson: >-
  The brokers are fenced one after the other, the one with the oldest heartbeat first; the ISR shrinks to the one with the
  freshest, and that one must return. With eligible leader replicas (4.1) the others stay electable for the controller, but
  a broker that did not stop in order is not trusted.
duration: 75s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  kafka:
    version: "3.9"
    coordination: kraft
    topic: {replication.factor: 3, min.insync.replicas: 1}
    producer: {acks: all}
  elr: {like: kafka, version: "4.1", topic: {replication.factor: 3, min.insync.replicas: 2}}
faults:
  - {name: crash, at: 10s..12s, duration: 25s, action: kill, selector: broker-1+broker-2+broker-3}
expect:
  all:
    - {check: lost == 0, because: page caches outlive processes}
    - check: writes_stopped in 29s..38s
      because: "25 s dead + 5 s of boot + registration, catching up and unfencing of up to 0.5 s each + E + C; with ELR the ISR also has to reach two"
    - {check: duplicates == 0, because: "the producer's state is rebuilt from the log"}
  kafka:
    - {check: isr_min == 1, because: the last member stays in the ISR}
  elr:
    - {check: isr_min <= 1, because: "every member is unclean; the last known leader is elected, and is the ISR alone"}
