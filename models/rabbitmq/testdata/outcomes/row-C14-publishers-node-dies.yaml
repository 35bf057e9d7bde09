# row: C14
name: row-C14-publishers-node-dies
title: The publishers' node dies, the home lives
duration: 30s
slo: 200ms # so that short interruptions count
streams:
  - name: q
    home: n1
    producers: [{count: 2, rate: 200, at: n2, resend: unknown}]
    consumers: [{at: n3}]
systems:
  rabbitmq: {version: "3.12", nodes: 3}
faults:
  - {name: crash, at: 10s..12s, duration: 8s, action: kill, selector: n2}
expect:
  rabbitmq:
    - {check: lost == 0, because: the queue was not touched}
    - {check: violations == 0, because: no promise is broken}
    - {check: writes_stopped < 700ms, because: "the clients go to the next node: 200 ms of pause and a handshake"}
    - {check: duplicates <= 10, because: only what was unknown and sent again}
    - {check: nacked == 0, because: nobody is left who could say so}
