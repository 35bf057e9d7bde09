# row: M3
name: row-M03-master-silent
title: The master's machine goes silent
duration: 60s
streams:
  - name: q
    home: n1
    producers: [{count: 2, rate: 100, at: n2}]
    consumers: [{at: n3}]
systems:
  rabbitmq: {version: "3.12", nodes: 3, broker: {net_ticktime: 12}, policy: {ha-mode: all, ha-sync-mode: automatic}}
  rabbitmq-stall: {like: rabbitmq, quirks: [reconnect-stall]}
faults:
  - {name: cut, at: 10s..12s, duration: 40s, action: partition, selector: n1}
expect:
  all: [nacked == 0]
  rabbitmq:
    - {check: lost == 0, because: the promoted mirror has everything}
    - {check: writes_stopped in 11.9s..16s, because: "net_ticktime to 1.25 times that, 100 ms, and the next net tick of the other survivor"}
    - {check: reads_stopped < 24s, because: "16 s until the promotion; then the consumer's channel may be blocked for net_setuptime, 7 s, connecting to n1"}
  rabbitmq-stall:
    - {check: writes_stopped in 11.9s..16s, because: the stall hits masters that lost a mirror; here the master itself is gone}
