# row: 72
name: row-72-idle-producer
title: A producer is idle for longer than producer.id.expiration.ms and sends again
lesson: >-
  The brokers have forgotten its sequence numbers. Since 2.5 a producer without state may begin with any
  (KAFKA-7190), so that it goes on as if nothing had happened.
duration: 740s
slo: 200ms # so that short interruptions count
streams:
  - name: t0
    messageSize: 256B
    producers: [{count: 1, rate: [{from: 0s, rate: 100}, {from: 10s, rate: 0}, {from: 710s, rate: 100}]}]
    consumers: [{}]
systems:
  kafka:
    version: "3.9"
    coordination: zookeeper
    broker: {producer.id.expiration.ms: 20000}   # instead of 24 h; looked at every 10 min
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  in-2.4:
    like: kafka
    version: "2.4"
    broker: {producer.id.expiration.ms: null, transactional.id.expiration.ms: 20000}   # instead of 7 d
    producer: {enable.idempotence: true}
expect:
  all:
    - {check: lost == 0, because: no broker fails}
    - {check: duplicates == 0, because: nothing is sent twice}
    - {check: reordered == 0, because: nothing is sent twice}
  kafka:
    - {check: acked == 4000, because: "10 s and 30 s of 100/s"}
    - {check: writes_stopped == 0s, because: the first batch after the pause is taken}
  in-2.4:
    - {check: rejected in 1..10, because: "UNKNOWN_PRODUCER_ID ends what was sent under the forgotten id: 5 requests in flight at most"}
    - {check: acked in 3990..3999, because: "the others go on from sequence 0 under a new id"}
