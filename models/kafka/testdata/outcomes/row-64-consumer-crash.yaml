# row: 64
name: row-64-consumer-crash
title: A consumer of a group of two crashes
lesson: >-
  Nobody reads its partition until its session has ended. One that comes back earlier under a new member id starts a
  rebalance that waits for the dead one; a static member (KIP-345) takes its old place at once. An eager group gives
  everything up while it rebalances, a cooperative one reads on (KIP-429).
duration: 110s
slo: 200ms # so that short interruptions count
streams:
  - name: t0
    partitions: 2
    messageSize: 256B
    producers: [{count: 1, rate: 100, route: each}]
    consumers: [{count: 2, group: g}]
systems:
  gone:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  back-soon: {like: gone}
  back-soon-cooperative: {like: gone, consumer: {partition.assignment.strategy: cooperative-sticky}}
  back-soon-static: {like: gone, consumer: {group.instance.id: member}}
faults:
  - {name: crash, at: 10s..12s, duration: 90s, action: client-crash, selector: consumer-0, systems: [gone]}
  - {name: restart, at: 10s..12s, duration: 10s, action: client-crash, selector: consumer-0, systems: [back-soon, back-soon-cooperative, back-soon-static]}
expect:
  all:
    - {check: writes_stopped == 0s, because: the brokers are not concerned}
    - {check: lost == 0, because: what is not committed is read again}
    - {check: duplicates in 0..400, because: "50/s x at most 5 s since the last auto-commit, and again at the rebalance"}
  gone:
    - {check: read_outage in 42s..50s, because: "S - 3 s to S = 42 to 45 s; others hear of it within 3 s and rejoin"}
    - {check: reads_stopped < 1s, because: "the other member reads on until it hears of the rebalance, which then takes a round trip"}
    - {check: duplicates >= 1, because: auto-commit was up to 5 s ago}
  back-soon:
    - {check: read_outage in 42s..50s, because: "the rebalance that it starts waits for the end of its own old session"}
    - {check: reads_stopped in 25s..38s, because: "the other member gave its partition up 10 to 13 s after the crash, 42 to 45 s after it gets a new one"}
  back-soon-cooperative:
    - {check: read_outage in 42s..50s, because: "the rebalance that it starts waits for the end of its own old session"}
    - {check: reads_stopped < 1s, because: the other member reads on meanwhile}
  back-soon-static:
    - {check: read_outage in 9900ms..12s, because: "10 s dead, the first message waits some 10 ms after the crash; + join and sync without a rebalance"}
    - {check: reads_stopped < 1s, because: the other member notices nothing}
