# row: 44
# The disk of a leader with one log directory is full: the first append that finds no room takes the directory
# offline and ends the process (Exit.halt), as kill -9 does. Its supervisor starts it again and it ends again at its
# first write, until there is room.
name: row-44-disk-full-leader
title: The leader's disk is full
duration: 60s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 1KiB}
systems:
  acks-all:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    controller: broker-3
    topic: {min.insync.replicas: 2}
    producer: {acks: all}
  acks-1: {like: acks-all, producer: {acks: 1}}
faults:
  - {name: full, at: 10s..12s, duration: 30s, action: disk-full, free: 0B, selector: primary, boot: 2s}
expect:
  all:
    - {check: elections == 1, because: another replica takes over when the session has expired}
    - {check: writes_stopped in 11s..23s, because: "U: 18 s session, found dead after 12 to 20 s, election and metadata below 1 s each"}
    - {check: duplicates <= 20, because: nothing but requests under way at the crash is sent twice}
  acks-all: [lost == 0]
  acks-1:
    - {check: lost <= 20, because: what the leader had acknowledged and no follower had fetched}
    - {check: lost.unreplicated-tail == lost, because: nothing else may lose a message here}
