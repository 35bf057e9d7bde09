# row: 68
name: row-68-offsets-without-replica
title: The only replica of a group's offsets loses its disk
lesson: >-
  The group's partition of __consumer_offsets returns without offsets. Members join as strangers, and
  auto.offset.reset decides between reading everything again and skipping what was not read.
duration: 130s
streams:
  - name: t0
    messageSize: 256B
    producers: [{count: 1, rate: 100}]
    consumers: [{group: g}]
systems:
  earliest:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    brokers: 4
    broker: {offsets.topic.replication.factor: 1}
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
    consumer: {auto.offset.reset: earliest}
  latest: {like: earliest, consumer: {auto.offset.reset: latest}}
faults:
  - {name: dark, at: 20s..22s, duration: 10s, action: wipe, selector: group-coordinator(g)}
expect:
  all:
    - {check: lost == 0, because: the topic itself has three replicas}
  earliest:
    - {check: duplicates in 1800..13000, because: "all that was read before: at least 100/s x 20 s"}
    - {check: skipped == 0, because: it begins at the beginning}
  latest:
    - {check: duplicates <= 600, because: "it goes on at the end; at most what was read since the last commit, 5 s ago, twice"}
