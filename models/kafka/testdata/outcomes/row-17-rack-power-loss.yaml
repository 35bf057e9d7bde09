# row: 17, 18
name: row-17-rack-power-loss
title: All replicas lose power together
lesson: >-
  acks=all waits for page caches, not for disks. Only flush.messages=1 on every broker keeps what was acknowledged.
duration: 130s
streams:
  - name: t0
    messageSize: 256B
    producers: [{count: 2, rate: 100}]
    consumers: [{start: drain}]
systems:
  kafka:
    version: "3.9"
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  flush-each: {like: kafka, topic: {flush.messages: 1}}
faults:
  - {name: dark, at: 50s..55s, duration: 10s, action: power-loss, crash: all, selector: broker-1+broker-2+broker-3}
expect:
  all:
    - {check: reordered == 0, because: a prefix survives}
    - check: writes_stopped in 45s..66s
      because: "10 s off + 30 s of operating system + 5 s of boot; + up to 20 s until the clients' own time-outs let them try again"
  kafka:
    - check: lost in 1..3700
      because: "100 messages/s x age of the oldest dirty page on the one that is elected: at most 30 s of expiry + 5 s of wake-up"
  flush-each:
    - {check: lost == 0, because: each answer stood on three disks}
    - {check: duplicates == 0, because: the producer is idempotent}
    - {check: fsyncs >= 10 * kafka.fsyncs, because: one sync per append}
