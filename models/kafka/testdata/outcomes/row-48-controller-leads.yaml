# row: 48
name: row-48-controller-leads
title: The controller is killed and is also the leader
lesson: First another controller must be elected and read everything, then it elects a leader.
duration: 80s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  acks-all:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    controller: broker-1
    producer: {acks: all}
  acks-1: {like: acks-all, producer: {acks: 1}}
faults:
  - {name: crash, at: 10s..12s, duration: 60s, action: kill, selector: broker-1}
expect:
  all:
    - {check: writes_stopped in 11s..23s, because: "D = 12 to 20 s + reload + E + C; a ping may be on its way at the crash"}
    - {check: elections >= 1, because: the second replica leads; the first may be preferred again after its return}
  acks-all:
    - {check: lost == 0, because: "what was acknowledged, both followers had"}
    - {check: duplicates == 0, because: the producer is idempotent}
  acks-1:
    - {check: lost <= 10, because: the tail that no follower had fetched; 100/s x one round of fetches}
    - {check: lost.unreplicated-tail == lost, because: only that}
