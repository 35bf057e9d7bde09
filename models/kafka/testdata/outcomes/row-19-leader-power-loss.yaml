# row: 19, 71
name: row-19-leader-power-loss
title: The leader's machine loses power
lesson: >-
  The others have it all. But nobody closes the connections: a producer with requests in flight waits for its own
  request.timeout.ms of 30 s, though a new leader stands after 12 to 20.
duration: 110s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  kafka:
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  request-timeout-60: {like: kafka, producer: {request.timeout.ms: 60000}}
faults:
  - {name: dark, at: 10s..12s, duration: 60s, action: power-loss, crash: all, selector: primary}
expect:
  all:
    - {check: lost == 0, because: two replicas in sync have it in their page caches}
    - {check: duplicates == 0, because: the producer is idempotent}
    - {check: reordered == 0, because: sequence numbers}
    - {check: isr_min >= 2, because: the one that returns short fetches again before it rejoins}
  kafka:
    - {check: writes_stopped in 30s..33s, because: "max(D + E, request.timeout.ms = 30 s) + C"}
  request-timeout-60:
    - {check: writes_stopped in 60s..63s, because: "max(D + E, request.timeout.ms = 60 s) + C"}
