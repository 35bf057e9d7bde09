# row: C19
name: row-C19-memory-alarm
title: One node is short of memory
duration: 40s
streams:
  - name: q
    home: n1
    backlog: {messages: 3000}
    producers: [{count: 2, rate: 200, at: n2}]
    consumers: [{at: n1, process: 5ms, prefetch: 20}]
systems:
  rabbitmq: {version: "3.12", nodes: 3}
faults:
  - {name: memory, at: 10s..12s, duration: 10s, action: memory, selector: n3, used: 45%}
expect:
  rabbitmq:
    - {check: lost == 0, because: an alarm loses nothing}
    - {check: writes_stopped in 9s..11.5s, because: "publishers of every node are blocked; the memory is looked at each second"}
    - {check: reads_stopped < 1s, because: a connection that only consumes is not concerned}
    - {check: nacked == 0, because: the socket is not even read}
