# row: 59
# A bit rots in a closed segment of the leader, and a follower loses its disk. It has to fetch everything again, meets
# the bad batch and asks for it once a second for ever: it never gets back into the ISR. That shows when the third
# replica is stopped for half a minute: one replica in sync is less than min.insync.replicas. Without the bad bit the
# same happens unnoticed.
name: row-59-replica-must-refetch
title: A replica has to fetch a segment in which a bit of the leader's copy rotted
duration: 120s
drain: {quiet: 20s, limit: 1m}
streams:
  - {name: t0, messageSize: 1KiB, backlog: {messages: 400}, producers: [{count: 2, rate: 100}], consumers: [{count: 1}]}
systems:
  rotten:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    brokers: 4
    controller: broker-4
    assignment: [[1, 2, 3]]
    topic: {min.insync.replicas: 2, segment.bytes: 102400}
  sound: {like: rotten}
faults:
  - {name: rot, at: 5s, action: disk-corrupt, path: "kafka-logs/t0-0/00000000000000000000.log", what: flip, offset: 3000, bytes: 1, selector: broker-1, systems: [rotten]}
  - {name: wipe, at: 6s, duration: 4s, action: wipe, selector: broker-2}
  - {name: maintenance, at: 75s, duration: 30s, action: stop, selector: broker-3}
expect:
  all: [lost == 0, elections == 0]
  sound:
    - {check: writes_stopped in 5s..21s, because: "acks=all waits for the wiped follower until its session ends"}
  rotten:
    - {check: writes_stopped in 30s..45s, because: "NOT_ENOUGH_REPLICAS while broker-3 is away and until it has caught up: broker-2 is stuck"}
