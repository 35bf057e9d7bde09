name: consumer-protocol
title: The consumer protocol through the death of its coordinator and of a member
lesson: >-
  Members read on while the group has no coordinator; the next one reads the group's state from __consumer_offsets. A
  static member that died without a word is refused until its session has ended, unlike in the classic protocol.
duration: 90s
streams:
  - {name: t0, partitions: 4, messageSize: 256B, producers: [{count: 1, rate: 200, route: each}], consumers: [{count: 2, group: g, start: 1s}]}
systems:
  "4.1":
    model: kafka
    version: "4.1"
    topic: {min.insync.replicas: 2}
    consumer: {group.protocol: consumer}
  static: {like: "4.1", consumer: {group.instance.id: member}}
faults:
  - {name: coordinator, at: 20s, duration: 10s, action: kill, selector: group-coordinator}
  - {name: member, at: 35s, duration: 3s, action: client-crash, selector: consumer-0}
expect:
  all: [lost == 0]
  "4.1":
    - {check: "read_outage in 40s..52s", because: "the dead member's partitions wait for the end of its session"}
  static:
    - {check: "read_outage in 40s..52s", because: "its next incarnation is refused until then (UNRELEASED_INSTANCE_ID)"}
