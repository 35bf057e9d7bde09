# row: M25
name: row-M25-suspended
title: The master's machine is suspended for longer than the detection takes
duration: 60s
streams:
  - name: q
    home: n1
    producers: [{count: 1, rate: 100, at: n2}, {count: 1, rate: 100, at: n1}]
    consumers: [{at: n3, start: drain}]
systems:
  rabbitmq: {version: "3.12", nodes: 3, broker: {net_ticktime: 8, cluster_partition_handling: pause_minority}, policy: {ha-mode: all, ha-sync-mode: automatic}}
faults:
  - {name: suspend, at: 10s, duration: 20s, action: pause, selector: primary(q)}
expect:
  rabbitmq:
    - {check: violations == 0, because: no promise is broken}
    - {check: lost == 0, because: what the resumed node still believes is not confirmed without its mirrors}
    - {check: writes_stopped in 7.5s..11.5s, because: net_ticktime to 1.25 times that}
    - {check: elections == 1, because: the oldest mirror takes over once}
