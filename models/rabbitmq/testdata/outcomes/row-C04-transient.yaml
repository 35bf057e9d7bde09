# row: C4
name: row-C04-transient
title: Transient messages in a durable queue, its node is restarted in order
duration: 40s
streams:
  - name: q
    home: n1
    producers: [{count: 2, rate: 100, at: n2, delivery_mode: 1}]
    consumers: [{at: n3, start: drain}]
systems:
  rabbitmq: {version: "3.12", nodes: 3}
faults:
  - {name: stop, at: 10s, duration: 5s, action: stop, selector: home(q)}
expect:
  rabbitmq:
    - {check: violations == 0, because: the manual says so}
    - {check: lost in 980..1020, because: "all of the 10 s before, confirmed on receipt, none of what came after"}
    - {check: writes_stopped in 11.5s..14s, because: "5 s down, 6.8 to 7.8 s of boot"}
