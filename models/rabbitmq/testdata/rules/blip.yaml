# Source: rabbit_node_monitor.erl; rabbitmq-server#17319, #8110
name: blip
title: The connections of one node to the others are reset once, with pause_minority
duration: 60s
workload: {messageSize: 1KiB}
streams:
  - name: q
    home: n1
    producers: [{count: 1, rate: 100, at: n1, stay: true}, {count: 1, rate: 100, at: n2, stay: true}]
    consumers: [{at: n2, start: drain}]
systems:
  rabbitmq: {version: "3.12", nodes: 3, policy: {ha-mode: all, ha-sync-mode: automatic}, broker: {cluster_partition_handling: pause_minority}}
  without-the-bug: {like: rabbitmq, quirks: [-blip-stays-partitioned]}
  boot-hang: {like: without-the-bug, quirks: [-blip-stays-partitioned, boot-hang]}
faults:
  - {name: blip, at: 10s, duration: 5ms, action: reset, between: [n1, n2+n3]}
drain: {quiet: 20s}
expect:
  all: [violations == 0, lost == lost.accepted-after-blip]
  rabbitmq:
    - {check: split_brain >= 45s, because: "nobody pauses, and both sides have seen the other go down"}
    - {check: write_outage < 1s}
  without-the-bug:
    - {check: split_brain < 1s, because: one node pauses and comes back}
    - {check: write_outage < 4s}
  boot-hang: [{check: write_outage in 19s..45s, because: "it comes back, but hangs"}]
