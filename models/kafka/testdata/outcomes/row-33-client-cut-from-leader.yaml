# row: 33
name: row-33-client-cut-from-leader
title: One producer alone is cut from the leader
lesson: >-
  Nobody moves leadership for a client. It fails until the heal, or gives messages up after delivery.timeout.ms, and
  does not know whether those are stored.
duration: 110s
slo: 200ms # so that short interruptions count
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  kafka:
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  delivery-35s: {like: kafka, producer: {delivery.timeout.ms: 35000}}
faults:
  - {name: cut, at: 10s..12s, duration: 50s, action: partition, between: [producer-0, broker-1]}
expect:
  all:
    - {check: lost == 0, because: no broker notices anything}
    - {check: elections == 0, because: no broker notices anything}
    - {check: writes_stopped of producer-1 == 0s, because: its own way is free}
    - {check: duplicates == 0, because: the producers are idempotent}
    - {check: reordered == 0, because: sequence numbers}
    - {check: writes_stopped of producer-0 in 50s..80s, because: "until the heal after 50 s + the next try: a set-up time-out of 10 to 24 s and its back-off"}
  kafka:
    - {check: unknown == 0, because: delivery.timeout.ms is 120 s}
  delivery-35s:
    - {check: unknown in 1..3000, because: "what was sent before the cut was noticed has no answer after 35 s"}
