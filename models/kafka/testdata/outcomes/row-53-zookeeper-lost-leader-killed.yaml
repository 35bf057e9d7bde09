# row: 53
name: row-53-zookeeper-lost-leader-killed
title: ZooKeeper has no quorum when the leader dies
lesson: Nobody can be elected before ZooKeeper is back, and then the sessions start over.
duration: 120s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  acks-all:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    brokers: 4
    controller: broker-4
    producer: {acks: all}
faults:
  - {name: quorum, at: 10s, duration: 40s, action: kill, selector: zk-1+zk-2, process: zookeeper}
  - {name: crash, at: 15s, duration: 95s, action: kill, selector: broker-1}
expect:
  acks-all:
    - {check: lost == 0, because: both followers have what was acknowledged}
    - {check: duplicates == 0, because: the producer is idempotent}
    - check: writes_stopped in 52s..66s
      because: "from 15 s to 50 s, when ZooKeeper returns + its boot and election + a whole session of 18 s, rounded up to a tick of 2 s + E + C"
