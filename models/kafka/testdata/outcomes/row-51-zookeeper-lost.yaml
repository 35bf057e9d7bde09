# row: 51
name: row-51-zookeeper-lost
title: ZooKeeper loses its quorum, the brokers are fine
lesson: Nothing expires and nothing is needed from it, as long as no ISR has to change.
duration: 90s
slo: 200ms # so that short interruptions count
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  v3.9:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  v2.4: {like: v3.9, version: "2.4"}
faults:
  - {name: quorum, at: 10s..12s, duration: 60s, action: kill, selector: zk-1+zk-2, process: zookeeper}
expect:
  all:
    - {check: lost == 0, because: nothing happens to the data}
    - {check: elections == 0, because: no quorum ends no session}
    - {check: isr_min == 3, because: nobody lags}
    - {check: writes_stopped == 0s, because: writing needs no ZooKeeper}
    - {check: reads_stopped == 0s, because: reading needs no ZooKeeper}
    - {check: rejected == 0, because: nothing is refused}
