# row: 25
name: row-25-kraft-leader-cut-from-controllers
title: KRaft, the leader is cut from the controllers only
lesson: >-
  It is fenced after broker.session.timeout.ms and another broker leads, but a broker never fences itself: with acks=1 it
  goes on acknowledging what will be cut off. After the heal its metadata fetch tells it at once.
duration: 110s
streams:
  - name: t0
    messageSize: 256B
    producers: [{count: 2, rate: 100}]
    consumers: [{start: drain}]
systems:
  acks-1:
    model: kafka
    version: "3.9"
    coordination: kraft
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: 1, metadata.max.age.ms: 86400000} # no periodic refresh moves a producer during the cut
  acks-all: {like: acks-1, producer: {acks: all}}
faults:
  - {name: cut, at: 10s..12s, duration: 60s, action: partition, between: [broker-1, controller-1+controller-2+controller-3]}
operations: # they only name periods
  - {name: undetected, at: 10s, do: wait, for: 6s}
  - {name: failed-over, at: 56s, do: wait, for: 14s}
expect:
  acks-1:
    - check: lost in 5000..6700
      because: "100/s x (60 s - 7 to 9 s until another broker leads + up to 16 s until the old one reaches a controller again)"
    - {check: lost.unreplicated-tail == lost, because: "the followers fetch from the new leader, so only the old one had it"}
    - {check: elections >= 1, because: "another broker leads, too, from the end of the session on"}
    - {check: writes_stopped < 1s, during: cut, because: "clients leave only on an error or after metadata.max.age.ms"}
  acks-all:
    - {check: lost == 0, because: "the high watermark of the old leader stands still; its ISR change does not get through"}
    - {check: duplicates == 0, because: the producer is idempotent}
    - {check: reordered == 0, because: sequence numbers}
    - check: writes_stopped in 30s..34s
      because: "the followers fetch until the other leader stands; then request.timeout.ms = 30 s + new metadata from any broker + a back-off"
    - {check: write_outage == 0s, during: undetected, because: "D = 7 to 9 s"}
    - {check: write_outage == 0s, during: failed-over, because: "D + those 30 to 34 s"}
