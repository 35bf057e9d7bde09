# row: 29
name: row-29-cut-then-unclean
title: The leader is cut from its followers, goes on alone and dies; unclean election
lesson: >-
  The result of the first Jepsen test of Kafka (2013): a broker outside the ISR is elected and everything since the cut
  is gone. The unclean election was the default before 0.11.
duration: 140s
streams:
  - name: t0
    messageSize: 256B
    producers: [{count: 2, rate: 100}]
    consumers: [{start: drain}]
systems:
  kafka:
    version: "3.9"
    coordination: zookeeper
    brokers: 4
    controller: broker-4
    assignment: [[1, 2, 3]]
    topic: {replication.factor: 3, min.insync.replicas: 1, unclean.leader.election.enable: true}
    producer: {acks: all}
faults:
  - {name: cut, at: 10s, duration: 90s, action: partition, between: [broker-1, broker-2+broker-3]}
  - {name: crash, at: 70s..72s, duration: 50s, action: kill, selector: broker-1}
expect:
  kafka:
    - {check: lost in 4000..6300, because: "what was acknowledged since the cut: 100/s x 60 s, less what 1000 sends in flight per producer cannot hold of the stall"}
    - {check: lost.unreplicated-tail == lost, because: nobody else had it}
    - {check: violations == 0, because: the unclean election is allowed to lose}
    - {check: writes_stopped of fault(crash) in 12s..23s, because: "D + E + C"}
