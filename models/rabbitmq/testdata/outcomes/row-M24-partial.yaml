# row: M24
name: row-M24-partial
title: One link of three is cut under pause_minority
duration: 60s
drain: {quiet: 20s}
streams:
  - name: q
    home: n3
    producers: [{count: 1, rate: 100, at: n1}, {count: 1, rate: 100, at: n2}]
    consumers: [{at: n3, stay: true}]
systems:
  rabbitmq-pause: {model: rabbitmq, version: "3.12", nodes: 3, broker: {net_ticktime: 8, cluster_partition_handling: pause_minority}, policy: {ha-mode: all, ha-sync-mode: automatic}}
faults:
  - {name: cut, at: 10s, duration: 25s, action: partition, between: [n1, n2], style: reset}
expect:
  all: [violations == 0, lost == 0]
  rabbitmq-pause:
    - {check: writes_stopped < 2s, because: "n1 and n2 pause until everybody is reachable, n3 counts a majority of machines and serves"}
