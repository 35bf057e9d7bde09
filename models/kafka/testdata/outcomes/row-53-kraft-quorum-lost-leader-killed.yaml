# row: 53
name: row-53-kraft-quorum-lost-leader-killed
title: The metadata quorum is lost, then the leader dies
lesson: Nobody can elect, and the dead broker cannot register either; the partition waits for the quorum.
duration: 80s
workload: {producersPerTopic: 1, producerRate: 100, messageSize: 256B}
systems:
  kafka:
    version: "3.9"
    coordination: kraft
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
faults:
  - {name: quorum, at: 10s, duration: 30s, action: kill, selector: controller-1+controller-2}
  - {name: leader, at: 15s, duration: 60s, action: kill, selector: primary}
expect:
  kafka:
    - check: writes_stopped in 39s..51s
      because: "25 s until the controllers start + 5 s of boot + an election of up to 4 s + D = a full new session of 9 s + E + C"
    - {check: elections == 1, because: "one, when the quorum is back"}
    - lost == 0
    - duplicates == 0
