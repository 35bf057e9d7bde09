# row: 44
# One of two log directories of the leader fails (KIP-112). The broker lives on; the directory's replicas are
# offline: the controller learns it from a node in ZooKeeper and elects at once. Nothing has to be detected by a
# time-out, so the outage is that of an election, not of a session. With one directory the same error ends the
# process, and a supervisor that starts it again runs into it again: the session has to expire.
name: row-44-log-dir-fails
title: A log directory of the leader fails
duration: 40s
workload: {producerRate: 200, producersPerTopic: 2, consumersPerTopic: 1, messageSize: 256B}
systems:
  two-dirs:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    controller: broker-3
    disks: 2
    topic: {min.insync.replicas: 2}
  one-dir: {like: two-dirs, disks: 1}
faults:
  - {name: eio, at: 5s..6s, duration: 20s, action: disk-error, ops: [write], path: "kafka-logs/t0-0/*", error: EIO, selector: broker-1, boot: 2s}
expect:
  all: [lost == 0, corrupted == 0]
  two-dirs: [writes_stopped < 3s, elections == 1]
  one-dir: [writes_stopped in 12s..26s]
