# row: 44
# The same with KRaft. Since 3.7 the metadata know in which directory a replica is (KIP-858): the broker names the
# failed one in a heartbeat that it sends at once, and the controller elects. Before, nobody could tell the
# controller: the broker lives, keeps its leaderships in the metadata and serves none of them, until an operator
# restarts it. The first directory also holds the metadata log, and without that no broker goes on.
name: row-44-kraft-log-dir-fails
title: A log directory of the leader fails, with KRaft
duration: 40s
streams:
  - {name: first, producers: [{count: 1, rate: 1}]}  # takes the first directory, so that t0 gets the second
  - {name: t0, home: broker-1, messageSize: 256B, producers: [{count: 2, rate: 200}], consumers: [{count: 1}]}
drain: {quiet: 20s, limit: 1m}
systems:
  "3.9":
    model: kafka
    version: "3.9"
    coordination: kraft
    disks: 2
    topic: {min.insync.replicas: 2}
  "3.6": {like: "3.9", version: "3.6"}
faults:
  - {name: eio, at: 5s..6s, duration: 20s, action: disk-error, ops: [write], path: "kafka-logs/t0-0/*", error: EIO, selector: broker-1}
operations:
  - {at: 30s, do: restart, selector: broker-1, systems: ["3.6"]}
expect:
  all: [lost == 0, corrupted == 0]
  "3.9": [writes_stopped of t0 < 3s, elections == 1]
  "3.6":
    - {check: writes_stopped of t0 in 23s..27s, because: only the restart moves the leadership away}
