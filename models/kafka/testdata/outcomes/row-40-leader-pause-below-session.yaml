# row: 40
name: row-40-leader-pause-below-session
title: The leader is frozen for less than its session
lesson: Everything waits for it to wake up, nothing is lost, nobody else is elected.
duration: 60s
workload: {producersPerTopic: 2, producerRate: 100, messageSize: 256B}
systems:
  acks-all:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  acks-1: {like: acks-all, producer: {acks: 1}}
faults:
  - {name: freeze, at: 10s..12s, duration: 8s, action: pause, selector: broker-1}
expect:
  all:
    - {check: lost == 0, because: nobody is elected}
    - {check: elections == 0, because: "8 s is less than D = 12 to 20 s"}
    - {check: duplicates == 0, because: "8 s is less than request.timeout.ms = 30 s"}
    - {check: reordered == 0, because: nothing is sent twice}
    - {check: writes_stopped in 7500ms..9s, because: the pause}
  acks-all:
    - {check: late_deliveries == 0, because: what is not acknowledged is not waited for}
  acks-1:
    - {check: reads_stopped < 9s, because: "the pause, if the last message was acknowledged and not yet below the high watermark"}
