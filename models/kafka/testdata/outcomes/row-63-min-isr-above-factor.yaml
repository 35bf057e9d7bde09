# row: 63
name: row-63-min-isr-above-factor
title: min.insync.replicas is greater than the replication factor
lesson: Since 3.7 it then means every replica (KAFKA-15583); before, acks=all was refused for ever.
duration: 40s
slo: 200ms # so that short interruptions count
workload: {producersPerTopic: 1, producerRate: 100, messageSize: 256B}
systems:
  kafka:
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 2, min.insync.replicas: 3}
    producer: {acks: all}
  before-3.7: {like: kafka, version: "3.6"}
faults:
  - {name: crash, at: 20s, duration: 30s, action: kill, selector: broker-2}
expect:
  all:
    - {check: lost == 0, because: nothing is acknowledged with fewer than two copies}
  before-3.7:
    - {check: acked == 0, because: "3 replicas can never be in sync: NOT_ENOUGH_REPLICAS from the beginning"}
  kafka:
    - {check: writes_stopped < 10ms, during: steady, because: "min(3, 2) = 2 replicas are in sync; only a send under way at the crash begins to wait before it"}
    - {check: writes_stopped in 19s..21s, during: crash, because: "with one of the two dead it is refused until the end of the load, 20 s later"}
