# row: 52
name: row-52-zookeeper-lost-follower-killed
title: ZooKeeper has no quorum when a follower dies
lesson: >-
  The ISR cannot change before ZooKeeper is back, so acks=all stands still. The leader asked for the change long ago, and it is
  granted as soon as there is a quorum.
duration: 120s
slo: 200ms # so that short interruptions count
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
  acks-1: {like: acks-all, producer: {acks: 1}}
faults:
  - {name: quorum, at: 10s, duration: 60s, action: kill, selector: zk-1+zk-2, process: zookeeper}
  - {name: crash, at: 15s, duration: 85s, action: kill, selector: broker-2}
expect:
  all:
    - {check: lost == 0, because: the leader lives}
    - {check: elections == 0, because: the leader lives}
    - {check: duplicates == 0, because: "acks=all is idempotent, acks=1 repeats nothing"}
  acks-all:
    - check: writes_stopped in 54s..70s
      because: "from 15 s to 70 s, when ZooKeeper returns + its boot and election; the leader's request waits since at most 60 s"
  acks-1:
    - {check: writes_stopped == 0s, because: the leader answers alone}
    - {check: reads_stopped in 54s..70s, because: the high watermark waits for the dead member}
