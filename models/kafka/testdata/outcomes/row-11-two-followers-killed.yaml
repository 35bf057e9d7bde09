# row: 11, 13
name: row-11-two-followers-killed
title: Both followers are killed
lesson: >-
  With min.insync.replicas=2 the partition stays closed until one of them is back in the ISR; with 1 the leader goes on
  alone once they are out of it.
duration: 100s
streams:
  - name: t0
    messageSize: 256B
    producers: [{count: 2, rate: 100}]
    consumers: [{}, {group: late, start: 40s}]
systems:
  min-2:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    brokers: 4
    controller: broker-4
    assignment: [[1, 2, 3]]
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  min-1: {like: min-2, topic: {min.insync.replicas: 1}}
faults:
  - {name: crash, at: 10s..12s, duration: 50s, action: kill, selector: broker-2+broker-3}
expect:
  all:
    - {check: lost == 0, because: the leader lives}
    - {check: duplicates == 0, because: the producer is idempotent}
    - {check: elections == 0, because: the leader lives}
    - {check: delivered_rate of group(late) > 15, during: crash, because: committed messages are served all the time}
  min-2:
    - check: writes_stopped in 54s..60s
      because: "50 s dead + 5 s of boot + catch-up and AlterPartition + a back-off of at most 1.2 s"
  min-1:
    - check: writes_stopped in 11s..21s
      because: "the controller takes them out after D = 12 to 20 s + E"
    - {check: isr_min == 1, because: the leader alone}
