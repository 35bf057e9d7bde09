# row: M31
# It holds on 19 of 20 seeds. A master that marks its mirrors down before the last other node still confirms in between.
name: row-M31-jepsen
title: Random halves under pause_minority before and after the confirm guard
duration: 150s
drain: {quiet: 30s}
streams:
  - name: q
    home: n1
    producers:
      - {count: 5, rate: 100}
    consumers: [{count: 2, start: drain}]
systems:
  rabbitmq-3.3: {model: rabbitmq, version: "3.3", nodes: 5, broker: {net_ticktime: 12, cluster_partition_handling: pause_minority}, policy: {ha-mode: exactly, ha-params: 3, ha-sync-mode: automatic}}
  rabbitmq-3.11: {like: rabbitmq-3.3, version: "3.11"}
faults:
  - {name: halves, at: 10s..14s, duration: 30s, every: 60s, times: 2, action: partition, shape: halves}
expect:
  all: [violations == 0]
  rabbitmq-3.11:
    - {check: lost.discarded-after-partition == 0, because: "a node of the minority pauses as soon as it has marked the others down, which from 3.12 it does not"}
