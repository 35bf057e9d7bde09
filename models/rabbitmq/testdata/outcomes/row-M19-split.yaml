# row: M19, M20, M21
name: row-M19-split
title: The master is isolated in silence, under four ways to handle it
duration: 70s
drain: {quiet: 20s}
streams:
  - name: q
    home: n1
    producers: [{count: 1, rate: 100, at: n1, stay: true}, {count: 1, rate: 100, at: n2, stay: true}]
    consumers: [{at: n1, stay: true, start: drain}, {at: n2, stay: true, start: drain}]
systems:
  rabbitmq-ignore: {model: rabbitmq, version: "3.12", nodes: 3, broker: {net_ticktime: 8}, policy: {ha-mode: all, ha-sync-mode: automatic}}
  rabbitmq-autoheal: {like: rabbitmq-ignore, broker: {cluster_partition_handling: autoheal}}
  rabbitmq-pause: {like: rabbitmq-ignore, broker: {cluster_partition_handling: pause_minority}}
  rabbitmq-all-down: {like: rabbitmq-ignore, broker: {cluster_partition_handling: pause_if_all_down, cluster_partition_handling.pause_if_all_down.nodes: "n2,n3"}}
  rabbitmq-3.3: {like: rabbitmq-pause, version: "3.3"}
  rabbitmq-restarted: {like: rabbitmq-ignore}
faults:
  - {name: cut, at: 10s, duration: 25s, action: partition, selector: n1}
operations:
  - {at: 45s, do: restart, selector: n1, wait: ready, systems: [rabbitmq-restarted]}
expect:
  all: [violations == 0]
  rabbitmq-ignore:
    - {check: lost == 0, because: both masters stay; each side is read}
    - {check: split_brain >= 20s, because: from the detection on both sides say ok}
    - {check: duplicates >= 500, because: the backlog of the cut is on both sides}
    - {check: writes_stopped in 7.5s..11s, because: nobody is confirmed before the detection}
  rabbitmq-restarted:
    - {check: lost.discarded-after-partition >= 500, because: the restarted side drops what only it had accepted}
  rabbitmq-autoheal:
    - {check: lost.discarded-after-partition >= 500, because: the losing side drops what only it had accepted}
  rabbitmq-pause:
    - {check: lost == 0, because: "the minority pauses, and could not confirm alone before"}
    - {check: writes_stopped in 7.5s..11.5s, because: "net_ticktime to 1.25 times that, and the promotion"}
    - {check: split_brain == 0s, because: the confirm guard withholds what the minority would say}
  rabbitmq-all-down:
    - {check: lost == 0, because: n1 reaches none of the listed nodes and pauses}
    - {check: split_brain == 0s, because: the guard holds here too}
  rabbitmq-3.3:
    - {check: lost >= 1, because: without the confirm guard the minority answers between its detection and its pause}
