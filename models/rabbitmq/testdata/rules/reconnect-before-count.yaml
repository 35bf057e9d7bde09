# Source: rabbit_node_monitor.erl (on_node_down_using_mnesia, alive_rabbit_nodes, handle_dead_node). A real 3.13.7 lost 248.
name: reconnect-before-count
title: A partition ends just after its detection, and the master then restarts, with pause_minority
duration: 50s
drain: {quiet: 40s}
streams:
  - name: q
    home: n1
    messageSize: 200B
    producers: [{at: n1, count: 1, rate: 10}, {at: n2, count: 1, rate: 10}]
    consumers: [{at: n2, count: 1, prefetch: 10, start: drain}]
systems:
  rabbitmq: {version: "3.13", policy: {ha-mode: all, ha-sync-mode: automatic}, broker: {cluster_partition_handling: pause_minority, net_ticktime: 8}}
  counts-at-once: {like: rabbitmq, version: "3.11"}
  long-partition: {like: rabbitmq}
faults:
  - {at: 5s, duration: 11s, action: partition, selector: n1, systems: [rabbitmq, counts-at-once]}
  - {at: 5s, duration: 26s, action: partition, selector: n1, systems: [long-partition]}
  - {at: 30s, duration: 2s, action: stop, selector: n1, systems: [rabbitmq, counts-at-once]}
  - {at: 40s, duration: 2s, action: stop, selector: n1, systems: [long-partition]}
expect:
  all: [violations == 0]
  rabbitmq:
    - {check: lost.accepted-after-blip in 245..251, because: "n1 confirms alone all that it gets from 5 s to 30 s, at 10 messages/s"}
  counts-at-once: [{check: lost == 0, because: the monitor does not connect}]
  long-partition: [{check: lost == 0, because: both pings have failed after twice net_setuptime}]
