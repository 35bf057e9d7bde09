# row: M29
# A disk refuses writes. A queue process that crashes is started again, five times in 10 s; after one more crash it waits for its node.
name: row-M29-no-space
title: No space left on the disk of a queue's home
duration: 40s
slo: 200ms # so that short interruptions count
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 1, producerRate: 50, consumersPerTopic: 1}
systems:
  short: {model: rabbitmq, version: "3.12", nodes: 3}
  long: {like: short}
  restarted: {like: short}
  mirrored: {like: short, policy: {ha-mode: all, ha-sync-mode: automatic}}
  mirrored-short: {like: mirrored}
  quorum: {like: short, queue: {x-queue-type: quorum}}
faults:
  - {name: moment, at: 8s, duration: 50ms, action: disk-error, ops: [write], error: ENOSPC, selector: n1, systems: [short, mirrored-short]}
  - {name: seconds, at: 8s, duration: 4s, action: disk-error, ops: [write], error: ENOSPC, selector: n1, systems: [long, restarted, mirrored, quorum]}
operations:
  - {at: 15s, do: restart, selector: n1, systems: [restarted]}
expect:
  all: [violations == 0, lost == 0]
  short: [{check: writes_stopped < 500ms, because: "its supervisor starts it again, and it recovers from its files"}]
  long: [{check: writes_stopped > 31s, because: "its supervisor has given up, and nobody starts the node again"}]
  restarted: [{check: writes_stopped in 13s..16s, because: "7 s until the restart, and the boot"}]
  mirrored: [{check: writes_stopped < 500ms, because: a mirror takes over}]
  mirrored-short: [{check: writes_stopped < 500ms, because: "and so does the process that joins as a new mirror"}]
  quorum: [{check: writes_stopped < 1s, because: "without its log the node ends, and another member leads"}]
