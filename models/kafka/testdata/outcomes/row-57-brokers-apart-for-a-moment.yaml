# row: 57
name: row-57-brokers-apart-for-a-moment
title: Leader and follower cannot talk for less than replica.lag.time.max.ms
lesson: Writes with acks=all wait until the connection is used again; the ISR does not change.
duration: 60s
slo: 200ms # so that short interruptions count
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  acks-all:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  acks-1: {like: acks-all, producer: {acks: 1}}
faults:
  - {name: cut, at: 10s..12s, duration: 8s, action: partition, between: [broker-1, broker-2], port: replication}
expect:
  all:
    - {check: lost == 0, because: nobody dies}
    - {check: elections == 0, because: nobody dies}
    - {check: isr_min == 3, because: "8 s is less than replica.lag.time.max.ms = 30 s"}
    - {check: duplicates == 0, because: "the stall is shorter than request.timeout.ms = 30 s"}
  acks-all:
    - {check: writes_stopped in 7500ms..17s, because: "8 s, then the next retransmission: TCP has come to a pause of 6.6 to 8.3 s"}
  acks-1:
    - {check: writes_stopped == 0s, because: the leader answers alone}
    - {check: reads_stopped in 7500ms..17s, because: the high watermark waits for the follower}
