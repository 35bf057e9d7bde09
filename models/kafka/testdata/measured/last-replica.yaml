# The bounds are the figures of a real cluster, widened by a quarter (by more if they are small).
name: measured-last-replica
title: "The last in-sync replica is killed, and an eligible replica returns"
duration: 80s
drain: {quiet: 60s, limit: 180s}
hardware: truth-vm
systems:
  kafka: {version: "4.1.0", brokers: 3, controllers: 1, broker: {offsets.topic.num.partitions: 1}}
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
    consumers: [{count: 1, group: g-fast, group.protocol: consumer, ack: auto, auto.offset.reset: earliest}]
  - name: min1
    partitions: 1
    assignment: [[1, 2, 3]]
    topic: {replication.factor: 3, min.insync.replicas: 1}
    producers: [{rate: 10, acks: all, route: each}]
    consumers: [{count: 1, group: g-min1, group.protocol: consumer, ack: auto, auto.offset.reset: earliest}]
faults:
  - {at: 5s, duration: 45s, action: pause, selector: broker-3}
  - {at: 20s, duration: 30s, action: pause, selector: broker-2}
  - {at: 36s, action: kill, selector: broker-1}
seed: 1   # the bounds need a group coordinator other than broker-3
expect:
  all:
    - write_outage of producer-1 in 11s..20s   # measured: 15.6
    - lost of fast in 120..200   # measured: 160
    - duplicates of fast <= 5   # measured: 0
    - lost of min1 == 0   # measured: 0
    - duplicates of min1 <= 5   # measured: 0
    - write_outage of producer-0 in 23s..40s   # measured: 31.7
    - lost of safe == 0   # measured: 0
    - duplicates of safe <= 5   # measured: 0
