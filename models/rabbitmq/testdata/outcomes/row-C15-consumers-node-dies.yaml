# row: C15
name: row-C15-consumers-node-dies
title: A consumer's node dies, the home lives
duration: 30s
slo: 200ms # so that short interruptions count
streams:
  - name: q
    home: n1
    producers: [{count: 2, rate: 200, at: n1}]
    consumers:
      - {at: n2, prefetch: 30, process: 12ms}
      - {at: n3, prefetch: 30, process: 12ms}
systems:
  rabbitmq: {version: "3.12", nodes: 3}
faults:
  - {name: crash, at: 10s..12s, duration: 8s, action: kill, selector: n2}
expect:
  rabbitmq:
    - {check: lost == 0, because: what was not acknowledged is requeued}
    - {check: violations == 0, because: no promise is broken}
    - {check: writes_stopped == 0s, because: the home and its publishers go on}
    - {check: redelivered in 20..60, because: at most the prefetch of the dead node's consumer}
