# row: 67
name: row-67-group-coordinator-killed
title: The broker that coordinates the consumer group is killed
lesson: >-
  Commits wait until another replica of the offsets partition is elected and has read it; fetching goes on from
  wherever there is a leader. Members are known to the new coordinator, so that nobody rebalances.
duration: 60s
streams:
  - name: t0
    partitions: 3                      # one on each broker
    messageSize: 256B
    producers: [{count: 1, rate: 150, route: each, maxInFlight: 5000}]
    consumers: [{count: 2, group: g}]
systems:
  kafka:
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 1}
    producer: {acks: all}
faults:
  - {name: crash, at: 10s..12s, duration: 40s, action: kill, selector: group-coordinator(g)}
expect:
  kafka:
    - {check: reads_stopped < 2s, because: "the partitions on the other brokers are read on, once in a poll() of 1 s while there is no coordinator"}
    - {check: writes_stopped < 1s, because: the partitions on the other brokers are written all the time}
    - {check: lost == 0, because: page caches outlive processes}
    - {check: skipped == 0, because: committed offsets have three replicas}
    - {check: duplicates == 0, because: "no consumer dies meanwhile, and nobody rebalances"}
