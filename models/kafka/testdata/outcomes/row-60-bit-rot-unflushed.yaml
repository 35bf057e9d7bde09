# row: 60
# A bit rots in the part of the log that an unclean start has to check, and the broker is the last of the ISR: recovery
# finds a wrong CRC and cuts the log there, with every later segment. What was behind is lost although the other
# replicas' disks hold some of it.
name: row-60-bit-rot-unflushed
title: Bit rot in the unflushed part of the only replica in sync
duration: 90s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 1KiB, consumersPerTopic: 0}
systems:
  kafka:
    version: "3.9"
    coordination: zookeeper
    brokers: 4
    controller: broker-4
    assignment: [[1, 2, 3]]
    topic: {min.insync.replicas: 1}
    producer: {acks: all}
faults:
  - {name: followers, at: 5s, duration: 60s, action: kill, selector: broker-2+broker-3}
  - {name: rot, at: 40s, action: disk-corrupt, path: "kafka-logs/t0-0/00000000000000000000.log", what: flip, offset: 1000000, bytes: 1, selector: broker-1}
  - {name: crash, at: 41s, duration: 2s, action: kill, selector: broker-1}
expect:
  kafka:
    - {check: lost in 3050..3250, because: "4,100 were sent by 41 s, some 900 of 1.1 KB lie before byte 1,000,000"}
    - {check: lost.corrupted-on-disk == lost, because: the start finds the wrong checksum and cuts there}
    - {check: writes_stopped in 10s..30s, because: "the old session must end, then the start with its scan; nobody else may lead"}
