# row: 37
name: row-37-controller-cannot-reach-leader
title: What the controller sends to the leader is lost, one way
lesson: >-
  Nobody detects it: the leader's session lives. When leadership moves away, it is not told, and with acks=1 it goes on
  acknowledging what will be cut off.
duration: 90s
streams:
  - name: t0
    messageSize: 256B
    producers: [{count: 2, rate: 100}]
    consumers: [{start: drain}]
systems:
  acks-1:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    brokers: 4
    controller: broker-4
    broker: {auto.leader.rebalance.enable: false} # only the operator moves the leadership
    producer: {acks: 1, metadata.max.age.ms: 86400000} # no periodic refresh moves a producer during the cut
  acks-all: {like: acks-1, producer: {acks: all}}
setup:
  - {do: restart, selector: broker-1, wait: in-sync}
faults:
  - {name: cut, at: 10s, duration: 50s, action: partition, between: [broker-2, broker-4], direction: to}
operations:
  - {name: move, at: 20s, do: preferred-election, partition: t0-0}
expect:
  all:
    - {check: elections == 1, because: "broker-1 leads again, its first choice; broker-2 leads, too, until it hears of it"}
  acks-1:
    - check: lost in 3800..4900
      because: "100/s x the 40 s between the election and the heal + up to 8 s until the controller tries again to connect (TCP doubles the pause of its SYN)"
    - {check: lost.unreplicated-tail == lost, because: the followers fetch from the new leader}
    - {check: writes_stopped < 1s, because: the old leader answers until it is told}
    - {check: split_brain == 0s, because: "one producer library believes the old leader, and nobody writes to the new one meanwhile"}
  acks-all:
    - {check: lost == 0, because: "the old leader's high watermark stands still"}
    - {check: duplicates == 0, because: the producer is idempotent}
    - check: writes_stopped in 30s..49s
      because: "request.timeout.ms = 30 s, then new metadata; the old leader's own are stale, so at worst until it is told"
