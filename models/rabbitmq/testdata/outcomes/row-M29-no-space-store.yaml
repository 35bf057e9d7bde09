# row: M29
# Bodies of 4 KiB and more are in the message store of the virtual host. If that cannot write, all classic queues of the node end, and up
# to 3.6 the node.
name: row-M29-no-space-store
title: No space left for the message store
duration: 40s
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 1, producerRate: 50, consumersPerTopic: 1, messageSize: 8KiB}
systems:
  plain: {model: rabbitmq, version: "3.12", nodes: 3}
  restarted: {like: plain}
  mirrored: {like: plain, policy: {ha-mode: all, ha-sync-mode: automatic}}
  old: {like: mirrored, version: "3.3"}
  stops: {like: mirrored, broker: {vhost_restart_strategy: stop_node}}
faults:
  - {name: full, at: 8s, duration: 4s, action: disk-error, ops: [write], error: ENOSPC, selector: n1}
operations:
  - {at: 15s, do: restart, selector: n1, systems: [restarted]}
expect:
  all: [violations == 0, lost == 0]
  plain: [{check: writes_stopped > 31s, because: the virtual host stays down until the node is restarted}]
  restarted: [{check: writes_stopped in 13s..16s, because: "7 s until the restart, and the boot"}]
  mirrored: [{check: writes_stopped < 1s, because: "a mirror takes over, and clients go to another node"}]
  stops: [{check: writes_stopped < 1s, because: likewise}]
  old: [{check: writes_stopped < 1s, because: "likewise, though the whole node ends"}]
