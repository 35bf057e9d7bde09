# row: 16
name: row-16-all-killed
title: All replicas are killed together
lesson: Processes die, page caches live, so nothing is lost; the partition is back with the broker that the ISR was left with.
duration: 90s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  controller-lives:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    brokers: 4
    controller: broker-4
    assignment: [[1, 2, 3]]
    topic: {replication.factor: 3, min.insync.replicas: 1}
    producer: {acks: all}
  every-broker: {like: controller-lives, brokers: 3, controller: broker-3}
  kraft: {like: controller-lives, coordination: kraft, brokers: 3, controller: null}
faults:
  - {name: crash, at: 10s..12s, duration: 30s, action: kill, selector: broker-1+broker-2+broker-3}
expect:
  all:
    - {check: lost == 0, because: page caches outlive processes}
    - {check: duplicates == 0, because: the producer's state is rebuilt from the log}
    - {check: reordered == 0, because: sequence numbers}
    - check: writes_stopped in 34s..45s
      because: "R(30 s) + E + C: 30 s dead + 5 s of boot; the sessions have ended by then; a broker that finds its controller dead waits for another one"
