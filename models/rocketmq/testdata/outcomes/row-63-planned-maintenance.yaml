# row: 63
name: row-63-planned-maintenance
title: Write permission is wiped before a master is stopped
seed: 1
duration: 80s
slo: 200ms # so that short interruptions count
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 4, producerRate: 100, consumersPerTopic: 1}
systems:
  planned: {model: rocketmq, version: "4.9", brokerGroups: 2}
  unplanned: {like: planned}
operations:
  - {at: 5s, do: wipe-write-perm, group: a, systems: [planned]}
faults:
  - {name: stop, at: 40s, duration: 15s, action: stop, selector: primary(a)}
expect:
  all:
    - {check: writes_stopped == 0s, because: the other group takes the messages}
    - lost == 0
  planned:
    - {check: max <= 20ms, because: "no producer has a queue of that group 30 s later, so that no send fails and is tried again"}
    - unknown == 0
