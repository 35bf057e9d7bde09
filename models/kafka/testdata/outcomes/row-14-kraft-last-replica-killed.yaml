# row: 1, 14
name: row-14-kraft-last-replica-killed
title: The only replica in sync is killed and returns, KRaft
lesson: >-
  A process that comes back is refused while the session of the one before it is valid, and tries again with pauses that
  double; so a restart is never faster than the fencing, and up to 6.4 s later than it.
duration: 50s
workload: {producersPerTopic: 1, producerRate: 100, messageSize: 256B}
systems:
  kafka:
    version: "3.9"
    coordination: kraft
    boot: 1s
    topic: {replication.factor: 1, min.insync.replicas: 1}
    producer: {acks: all}
faults:
  - {name: crash, at: 10s..12s, duration: 1s, action: kill, selector: primary}
expect:
  kafka:
    - check: writes_stopped in 7s..17s
      because: "the first registration retry at or after D = 7 to 9 s: tries at 2 s + 0, 0.1, 0.3, 0.7, 1.5, 3.1, 6.3, 12.7 s; + up to 0.5 s each to be caught up, unfenced and led + C"
    - {check: lost == 0, because: the page cache outlives the process}
    - {check: duplicates == 0, because: the producer's state is rebuilt from the log}
