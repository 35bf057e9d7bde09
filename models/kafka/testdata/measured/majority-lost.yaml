# The bounds are the figures of a real cluster, widened by a quarter (by more if they are small).
# `boot` is the measured restart time. The blind prediction used the default.
name: measured-majority-lost
title: "Two of three combined nodes are killed for 50 s"
duration: 95s
drain: {quiet: 60s, limit: 180s}
hardware: truth-vm
systems:
  kafka: {version: "4.1.0", boot: 14s, brokers: 3, controllers: combined, controller: broker-1, broker: {offsets.topic.num.partitions: 1}}
streams:
  - name: safe
    partitions: 1
    assignment: [[1, 2, 3]]
    topic: {replication.factor: 3, min.insync.replicas: 1}
    producers: [{rate: 10, acks: all, route: each}]
    consumers: [{count: 1, group: g-safe, group.protocol: consumer, ack: auto, auto.offset.reset: earliest}]
  - name: fast
    partitions: 1
    assignment: [[1, 2, 3]]
    topic: {replication.factor: 3, min.insync.replicas: 1}
    producers: [{rate: 10, acks: 1, route: each}]
    consumers: [{count: 1, group: g-fast, group.protocol: classic, ack: auto, auto.offset.reset: earliest}]
  - name: single
    partitions: 1
    assignment: [[1]]
    topic: {replication.factor: 1, min.insync.replicas: 1}
    producers: [{rate: 10, acks: all, route: each}]
    consumers: [{count: 1, group: g-single, group.protocol: consumer, ack: auto, auto.offset.reset: earliest}]
  - name: other
    partitions: 1
    assignment: [[2, 3, 1]]
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producers: [{rate: 10, acks: all, route: each}]
    consumers: [{count: 1, group: g-other, group.protocol: consumer, ack: auto, auto.offset.reset: earliest}]
faults:
  - {at: 8s, duration: 50s, action: kill, selector: broker-2+broker-3, mode: all}
expect:
  all:
    - write_outage of producer-1 <= 2s   # measured: 0.2
    - read_outage of fast in 48s..82s   # measured: 65.0
    - lost of fast == 0   # measured: 0
    - duplicates of fast <= 5   # measured: 0
    - write_outage of producer-3 in 57s..96s   # measured: 76.1
    - lost of other == 0   # measured: 0
    - duplicates of other <= 5   # measured: 0
    - write_outage of producer-0 in 48s..82s   # measured: 65.0
    - lost of safe == 0   # measured: 0
    - duplicates of safe <= 5   # measured: 0
    - write_outage of producer-2 <= 2s   # measured: 0.2
    - lost of single == 0   # measured: 0
    - duplicates of single <= 5   # measured: 0
