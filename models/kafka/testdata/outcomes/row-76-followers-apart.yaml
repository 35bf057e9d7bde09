# row: 76
name: row-76-followers-apart
title: The two followers cannot talk to each other
lesson: Followers never talk to each other.
duration: 60s
slo: 200ms # so that short interruptions count
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  acks-all:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    brokers: 4
    controller: broker-4
    producer: {acks: all}
faults:
  - {name: cut, at: 10s..12s, duration: 40s, action: partition, between: [broker-2, broker-3]}
expect:
  acks-all:
    - {check: lost == 0, because: no effect}
    - {check: writes_stopped == 0s, because: no effect}
    - {check: reads_stopped == 0s, because: no effect}
    - {check: isr_min == 3, because: no effect}
    - {check: elections == 0, because: no effect}
