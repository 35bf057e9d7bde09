# row: Q13
name: row-Q13-pause-minority
title: pause_minority, the leader in the minority
duration: 60s
streams:
  - name: q
    home: n1
    producers: [{count: 1, rate: 100, at: n2}, {count: 1, rate: 100, at: n1}]
    consumers: [{at: n3}]
systems:
  rabbitmq: {version: "3.13", nodes: 3, broker: {cluster_partition_handling: pause_minority, net_ticktime: 20}, queue: {x-queue-type: quorum}}
  rabbitmq-3.10: {like: rabbitmq, version: "3.10"}
faults:
  - {name: cut, at: 8s..10s, duration: 30s, action: partition, between: [n1, n2+n3]}
expect:
  all:
    - {check: violations == 0, because: nothing may go that no rule allows}
    - {check: lost == 0, because: a minority leader never confirms}
    - {check: writes_stopped in 5.1s..11.9s, because: "aten, before the net tick"}
