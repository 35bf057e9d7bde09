# row: M31
# The guard withholds confirms only once a node has marked a majority down, and a node can mark its peers down a tick apart.
# With three replicas on five nodes, it may give up the unreachable mirrors while it still counts a majority. It then confirms
# messages that the majority never received. So five nodes can lose messages despite the guard, and three cannot.
name: row-M31-jepsen
title: Random halves under pause_minority before and after the confirm guard
duration: 150s
drain: {quiet: 30s}
streams:
  - name: q
    home: n1
    producers:
      - {count: 5, rate: 50}
    consumers: [{count: 2, start: drain}]
systems:
  rabbitmq-3.3: {model: rabbitmq, version: "3.3", nodes: 5, broker: {net_ticktime: 12, cluster_partition_handling: pause_minority}, policy: {ha-mode: exactly, ha-params: 3, ha-sync-mode: automatic}}
  rabbitmq-3.11: {like: rabbitmq-3.3, version: "3.11"}
  three-nodes: {like: rabbitmq-3.3, version: "3.12", nodes: 3}
faults:
  - {name: halves, at: 10s..14s, duration: 30s, every: 60s, times: 2, action: partition, shape: halves}
expect:
  all: [violations == 0]
  three-nodes:
    - {check: lost == 0, because: "a confirm waits for both other nodes, and the guard withholds it once both are marked down"}
