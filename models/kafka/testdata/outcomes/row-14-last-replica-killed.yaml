# row: 14, 15
name: row-14-last-replica-killed
title: The last member of the ISR is killed while the others are out of it
lesson: >-
  With clean elections the partition waits for that very broker, though others are alive; an unclean election opens it
  sooner and forgets everything since they left the ISR.
duration: 150s
streams:
  - name: t0
    messageSize: 256B
    producers: [{count: 2, rate: 100}]
    consumers: [{start: drain}]
systems:
  clean:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    brokers: 4
    controller: broker-4
    assignment: [[1, 2, 3]]
    topic: {replication.factor: 3, min.insync.replicas: 1, unclean.leader.election.enable: false}
    producer: {acks: all}
  unclean: {like: clean, topic: {unclean.leader.election.enable: true}}
faults:
  - {name: followers, at: 10s, duration: 50s, action: kill, selector: broker-2+broker-3}
  - {name: leader, at: 50s..52s, duration: 50s, action: kill, selector: broker-1}
expect:
  clean:
    - {check: lost == 0, because: the only copy survives its process}
    - {check: duplicates == 0, because: the producer is idempotent}
    - {check: reordered == 0, because: sequence numbers}
    - check: writes_stopped of fault(leader) in 54s..60s
      because: "R(50 s) + E + C: 50 s dead + 5 s of boot; broker-2 and broker-3 are back 40 s earlier and do not help"
  unclean:
    - {check: lost in 2900..4200, because: "what was acknowledged by broker-1 alone: 100/s from the end of the ISR (12 to 21 s after 10 s) to its death at 50 to 52 s, and up to 1000 that had waited"}
    - {check: lost.unreplicated-tail == lost, because: nobody else had it}
    - check: writes_stopped of fault(leader) in 13s..24s
      because: "broker-2 is back 8 to 10 s + 5 s after; D of broker-1 ends 12 to 20 s after; then E + C"
