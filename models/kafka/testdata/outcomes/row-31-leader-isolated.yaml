# row: 31, 32
name: row-31-leader-isolated
title: The leader is isolated together with one of its producers
lesson: >-
  With acks=1 the minority side never stops, and all that it was promised since the cut is lost. With acks=all it
  gets nothing acknowledged, and nothing is lost.
duration: 110s
streams:
  - name: t0
    messageSize: 256B
    producers: [{count: 2, rate: 100}]
    consumers: [{start: drain}]
systems:
  acks-1:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: 1}
  acks-all: {like: acks-1, producer: {acks: all}}
faults:
  - {name: cut, at: 10s..12s, duration: 60s, action: partition, selector: broker-1, clients: [producer-0]}
expect:
  all:
    - check: writes_stopped of producer-1 in 30s..45s
      because: "max(D + E, request.timeout.ms = 30 s) + C; dialling the old leader first adds a set-up time-out of 10 s"
  acks-1:
    - {check: writes_stopped of producer-0 < 1s, during: cut, because: the old leader answers alone}
    - {check: lost in 2900..3600, because: "50/s x 60 s of producer-0, counted from the cut, + what is on its way until the old leader hears of its end"}
    - {check: lost.unreplicated-tail == lost, because: nobody fetched it}
  acks-all:
    - {check: lost == 0, because: "the high watermark stands still without the followers"}
    - {check: duplicates == 0, because: the producers are idempotent}
    - {check: reordered == 0, because: sequence numbers}
    - {check: writes_stopped of producer-0 in 60s..100s, because: "until the heal after 60 s + the next try: request and set-up time-outs of 10 to 30 s"}
