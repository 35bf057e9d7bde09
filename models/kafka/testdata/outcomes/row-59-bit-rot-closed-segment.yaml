# row: 59
# A bit of a closed segment of the leader rots. Nobody who has the record already notices: writes go on, the in-sync
# followers hold a good copy. A consumer that reads there stops at the bad batch, and so does a replica that lost its
# disk and has to fetch everything again: it never gets back into the ISR, and its next start changes nothing.
name: row-59-bit-rot-closed-segment
title: Bit rot in a closed segment of the leader
duration: 60s
slo: 200ms # so that short interruptions count
drain: {quiet: 20s, limit: 1m}
streams:
  - name: t0
    messageSize: 1KiB
    backlog: {messages: 400}
    producers: [{count: 2, rate: 100}]
    consumers: [{start: drain, group: late}]
systems:
  kafka:
    version: "3.9"
    coordination: zookeeper
    controller: broker-3
    topic: {min.insync.replicas: 2, segment.bytes: 102400}
    producer: {acks: all}
faults:
  - {name: rot, at: 10s, action: disk-corrupt, path: "kafka-logs/t0-0/00000000000000000000.log", what: flip, offset: 3000, bytes: 1, selector: broker-1}
expect:
  kafka:
    - {check: writes_stopped == 0s, because: nobody reads the old segment}
    - {check: isr_min == 3, because: the followers had fetched the good bytes}
    - {check: elections == 0, because: nothing fails}
    - {check: lost >= 1, because: the leader serves bytes that no consumer accepts}
