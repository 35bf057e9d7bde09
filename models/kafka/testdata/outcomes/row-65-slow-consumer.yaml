# row: 65
name: row-65-slow-consumer
title: A consumer takes longer for a poll than max.poll.interval.ms
lesson: >-
  It leaves the group by itself; its late commit is refused, and whoever gets its partitions reads the whole poll
  again.
duration: 60s
slo: 200ms # so that short interruptions count
streams:
  - name: t0
    partitions: 2
    messageSize: 256B
    producers: [{count: 1, rate: 100, route: each}]
    consumers:
      - {group: slow, process: 30ms, max.poll.interval.ms: 10000, max.poll.records: 500}
      - {group: quick, process: 5ms, max.poll.interval.ms: 10000, max.poll.records: 500}
systems:
  kafka:
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
expect:
  kafka:
    - {check: writes_stopped == 0s, because: the brokers are not concerned}
    - {check: lost == 0, because: what is not committed is read again}
    - {check: duplicates of group(slow) >= 400, because: "a poll of 500 x 30 ms = 15 s > 10 s: all of it is read again"}
    - {check: duplicates of group(quick) == 0, because: "a poll of 500 x 5 ms = 2.5 s"}
