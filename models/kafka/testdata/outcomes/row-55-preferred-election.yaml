# row: 55
name: row-55-preferred-election
title: An operator moves leadership back to the preferred replica
lesson: A planned move costs the refresh of metadata; with acks=1 it may also cost the tail that the new leader has not fetched.
duration: 30s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  acks-all:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    broker: {auto.leader.rebalance.enable: false} # only the operator moves the leadership
    producer: {acks: all}
  acks-1: {like: acks-all, producer: {acks: 1}}
setup:
  - {do: restart, selector: broker-1, wait: in-sync}
operations:
  - {name: move, at: 10s, do: preferred-election, partition: t0-0}
expect:
  all:
    - {check: elections == 1, because: broker-1 leads again}
    - {check: writes_stopped < 1s, because: "E + C, without D"}
    - {check: isr_min == 3, because: everybody stays in sync}
  acks-all:
    - {check: lost == 0, because: the new leader has what was acknowledged}
    - {check: duplicates == 0, because: the producer is idempotent}
  acks-1:
    - {check: lost <= 5, because: "100/s x one round of fetches of about 1 ms, or of the 500 ms that a parked fetch waits at most"}
    - {check: lost.unreplicated-tail == lost, because: the new leader had not fetched it}
