# row: 2
name: row-02-single-replica-power-loss
title: One replica only, its machine loses power
lesson: >-
  What the operating system had not written back is gone: at most the newest 35 s of the active segment. What is older
  is there, in order.
duration: 130s
streams:
  - name: t0
    messageSize: 512B
    producers: [{count: 2, rate: 100}]
    consumers: [{start: drain}]
systems:
  kafka:
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 1}
    producer: {acks: all}
faults:
  - {name: dark, at: 50s..55s, duration: 10s, action: power-loss, crash: all, selector: primary}
expect:
  kafka:
    - {check: lost.unsynced-page-cache == lost, because: nothing syncs the active segment before the answer}
    - check: lost in 1..3700
      because: "100 messages/s x age of the oldest dirty page: at most 30 s of expiry + 5 s of wake-up + the write-back itself"
    - {check: reordered == 0, because: a prefix of the log survives}
    - check: writes_stopped in 45s..65s
      because: "10 s off + 30 s of operating system + 5 s of boot; the old session has ended by then; + up to 20 s until the clients' own time-outs let them try again"
