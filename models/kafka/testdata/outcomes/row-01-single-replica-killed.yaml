# row: 1
name: row-01-single-replica-killed
title: One replica only, its broker is killed and started again after 8 s
lesson: >-
  Nothing is lost, as the page cache outlives the process; but the broker cannot register before ZooKeeper has ended
  the session of its dead incarnation, so that a quick restart does not shorten the outage.
duration: 70s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 512B}
systems:
  kafka:
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 1}
    producer: {acks: all}
  kraft: {like: kafka, coordination: kraft}
faults:
  - {name: crash, at: 10s..12s, duration: 8s, action: kill, selector: primary}
expect:
  all:
    - {check: lost == 0, because: kill -9 leaves the page cache to the operating system}
    - {check: duplicates == 0, because: the producer is idempotent and its state is rebuilt from the log}
    - {check: reordered == 0, because: sequence numbers keep the order}
    - {check: delivered_rate < 5, during: crash, because: nobody else has the partition; only what was on its way arrives}
  kafka:
    - check: writes_stopped in 12s..29s
      because: "session ended after 12 to 20 s; a start that comes too early exits and is repeated after 2 s + 5 s of boot; + 2 s of election and clients"
  kraft:
    - check: writes_stopped in 12900ms..17s
      because: "8 s dead + 5 s of boot, by which time the old incarnation is fenced (7 to 9 s); + metadata, a heartbeat every 2 s that unfences, and clients"
