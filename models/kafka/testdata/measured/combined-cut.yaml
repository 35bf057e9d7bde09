# The bounds are the figures of a real cluster, widened by a quarter (by more if they are small).
name: measured-combined-cut
title: "The active controller, which also leads partitions, is cut off for 45 s"
duration: 80s
drain: {quiet: 60s, limit: 180s}
hardware: truth-vm
systems:
  kafka: {version: "4.1.0", brokers: 3, controllers: combined, controller: broker-1, broker: {offsets.topic.num.partitions: 1}}
streams:
  - name: safe
    partitions: 1
    assignment: [[1, 2, 3]]
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producers: [{rate: 10, acks: all, route: each}]
    consumers: [{count: 1, group: g-safe, group.protocol: consumer, ack: auto, auto.offset.reset: earliest}]
  - name: fast
    partitions: 1
    assignment: [[1, 2, 3]]
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producers: [{rate: 10, acks: 1, route: each}]
    consumers: [{count: 1, group: g-fast, group.protocol: classic, ack: auto, auto.offset.reset: earliest}]
  - name: other
    partitions: 1
    assignment: [[2, 3, 1]]
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producers: [{rate: 10, acks: all, route: each}]
    consumers: [{count: 1, group: g-other, group.protocol: consumer, ack: auto, auto.offset.reset: earliest}]
faults:
  - {at: 8s, duration: 45s, action: partition, selector: broker-1, clients: reach-all}
seed: 2   # the bounds need a group coordinator other than broker-1
expect:
  all:
    - write_outage of producer-1 <= 2s   # measured: 0.2
    - lost of fast in 351..587   # measured: 469
    - duplicates of fast <= 5   # measured: 0
    - write_outage of producer-2 in 9s..17s   # measured: 12.9
    - lost of other == 0   # measured: 0
    - duplicates of other <= 5   # measured: 0
    - write_outage of producer-0 in 22s..38s   # measured: 30.3
    - lost of safe == 0   # measured: 0
    - duplicates of safe <= 5   # measured: 0
