# Source: rabbit_node_monitor.erl; the manual, "Partitions"
name: khepri
title: A partition with metadata in Khepri and in Mnesia
duration: 50s
slo: 200ms # so that short interruptions count
workload: {messageSize: 1KiB}
streams:
  - name: minority                     # home, publisher and consumer are cut off together
    home: n1
    producers: [{count: 1, rate: 100, at: n1, stay: true}]
    consumers: [{at: n1, stay: true, group: a}]
  - name: across                       # the home is cut off from both
    home: n1
    producers: [{count: 1, rate: 100, at: n2, stay: true}]
    consumers: [{at: n3, stay: true, group: b}]
systems:
  khepri: {model: rabbitmq, version: "4.2", nodes: 3, broker: {net_ticktime: 8}}
  mnesia-pause: {like: khepri, broker: {khepri_db: false, cluster_partition_handling: pause_minority}}
faults:
  - {name: cut, at: 10s, duration: 20s, action: partition, selector: n1, systems: [khepri]}
  - {name: longer, at: 10s, duration: 28s, action: partition, selector: n1, systems: [mnesia-pause]}   # it outlasts the monitor's two pings
expect:
  all:
    - violations == 0
    - lost == 0
  khepri:
    - {check: acked of producer-1 in 2450..4000, because: "a publish that cannot reach its queue is nacked, unless Erlang is still connecting when the partition heals"}
    - {check: acked of producer-0 == 5000, because: a node in a minority goes on with the queues that it has}
    - {check: reads_stopped of group(a) == 0s}
  mnesia-pause:
    - {check: acked of producer-0 < 5000, because: it pauses when it has noticed that it is alone}
    - {check: acked of producer-1 in 1650..3200, because: "as with Khepri, for 8 s more"}
    - {check: writes_stopped of producer-0 in 18s..25s, because: from the detection to the boot after the heal}
