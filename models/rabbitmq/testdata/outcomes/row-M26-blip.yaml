# row: M26
name: row-M26-blip
title: The connections of the master to the others are reset once
duration: 50s
drain: {quiet: 20s}
streams:
  - name: q
    home: n1
    producers: [{count: 1, rate: 100, at: n1, stay: true}, {count: 1, rate: 100, at: n2, stay: true}]
    consumers: [{at: n1, stay: true, start: drain}, {at: n2, stay: true, start: drain}]
systems:
  rabbitmq: {version: "3.12", nodes: 3, policy: {ha-mode: all, ha-sync-mode: automatic}}
faults:
  - {name: blip, at: 10s, duration: 40ms, action: reset, between: [n1, n2+n3]}
expect:
  rabbitmq:
    - {check: violations == 0, because: cluster_partition_handling ignores it}
    - {check: split_brain >= 30s, because: "both sides have seen the other go down, and nothing merges what a blip has divided"}
    - {check: writes_stopped < 2s, because: each side goes on by itself}
