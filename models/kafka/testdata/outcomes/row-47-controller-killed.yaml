# row: 47
name: row-47-controller-killed
title: The controller is killed and leads nothing
lesson: >-
  If it holds no replica, nothing happens to the data. If it is a follower, nobody can take it out of the ISR before another
  controller is elected, except where leaders still write the ISR themselves, up to 2.6.
duration: 80s
slo: 200ms # so that short interruptions count
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  no-replica:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    brokers: 4
    controller: broker-4
    producer: {acks: all}
  follower: {like: no-replica, controller: broker-3}
  follower-long-session:
    like: follower
    broker: {zookeeper.session.timeout.ms: 36000, replica.lag.time.max.ms: 10000}
  follower-long-session-2.4:
    like: follower-long-session
    version: "2.4"
    producer: {acks: all, enable.idempotence: true}
faults:
  - {name: crash, at: 10s..12s, duration: 60s, action: kill, selector: controller}
expect:
  all:
    - {check: lost == 0, because: the leader lives}
    - {check: duplicates == 0, because: the producers are idempotent}
    - {check: elections == 0, because: the leader lives}
  no-replica:
    - {check: writes_stopped == 0s, because: no ISR has to change}
    - {check: reads_stopped == 0s, because: no ISR has to change}
  follower:
    - {check: writes_stopped in 11s..22s, because: "D = 12 to 20 s until /controller is gone, then reload + E"}
  follower-long-session:
    - {check: writes_stopped in 23s..40s, because: "D = 24 to 38 s; the leader cannot shrink the ISR without a controller"}
  follower-long-session-2.4:
    - {check: writes_stopped in 9s..16s, because: "the leader writes the ISR to ZooKeeper itself after 10 to 15 s"}
