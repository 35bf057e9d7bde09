# row: 46
# The disks of all brokers fill up at the same moment: replicas have the same retention and so the same size. Nobody
# can take over. With room again everything is back, and nothing that was acknowledged by all replicas is lost.
name: row-46-disks-full-everywhere
title: The disks of all brokers are full
duration: 70s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 1KiB}
systems:
  kafka:
    version: "3.9"
    coordination: zookeeper
    topic: {min.insync.replicas: 2}
    producer: {acks: all}
faults:
  - {name: full, at: 10s..12s, duration: 30s, action: disk-full, free: 0B, selector: brokers, boot: 2s}
expect:
  kafka:
    - {check: lost == 0, because: "acks=all, and a full disk refuses a write before it is acknowledged"}
    - {check: writes_stopped >= 28s, because: nobody can append while the disks are full}
    - {check: writes_stopped <= 60s, because: "30 s, then boot, registration after the old session, election"}
