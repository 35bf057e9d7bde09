# row: C20
name: row-C20-disk-alarm
title: One node is short of disk space
duration: 60s
disk: {capacity: 20GB}
streams:
  - name: q
    home: n1
    backlog: {messages: 5000}
    producers: [{count: 2, rate: 200, at: n2}]
    consumers: [{at: n1, process: 5ms, prefetch: 20}]
systems:
  rabbitmq: {version: "3.12", nodes: 3}
faults:
  - {name: full, at: 10s, duration: 25s, action: disk-full, selector: n3, free: 40MB}
expect:
  rabbitmq:
    - {check: lost == 0, because: an alarm loses nothing}
    - {check: writes_stopped in 14.5s..35.5s, because: "noticed within 10 s, and the end again within 10 s"}
    - {check: reads_stopped < 1s, during: full, because: "a connection that only consumes is not concerned, and the backlog lasts for 25 s"}
