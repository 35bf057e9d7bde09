# row: 10
name: row-10-min-isr-3
title: min.insync.replicas equals the replication factor, one broker dies
lesson: One dead broker closes the partition for writing until it is back and has caught up.
duration: 90s
streams:
  - name: t0
    messageSize: 256B
    producers: [{count: 2, rate: 100}]
    consumers: [{}, {group: late, start: 32s}]
systems:
  kafka:
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 3}
    producer: {acks: all}
faults:
  - {name: crash, at: 10s..12s, duration: 40s, action: kill, selector: broker-2}
expect:
  kafka:
    - {check: lost == 0, because: nothing is acknowledged with fewer than three copies}
    - {check: duplicates == 0, because: the producer is idempotent}
    - {check: reordered == 0, because: sequence numbers}
    - {check: delivered_rate of group(late) > 20, during: crash, because: "what was committed is served: 1000 messages within the 40 s"}
    - check: writes_stopped in 44s..50s
      because: "40 s dead + 5 s of boot + registration, catch-up and AlterPartition + a back-off of at most 1.2 s"
