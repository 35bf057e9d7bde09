# row: Q11
name: row-Q11-rolling-restart
title: Rolling restart
duration: 70s
streams:
  - name: q
    home: n1
    backlog: {messages: 1000}
    producers: [{count: 2, rate: 50}]
    consumers: [{at: n3, start: drain}]
systems:
  rabbitmq: {version: "3.13", nodes: 3, queue: {x-queue-type: quorum}}
operations:
  - {at: 10s, do: restart, order: [n1, n2, n3], wait: ready, pause: 5s}
expect:
  rabbitmq:
    - {check: violations == 0, because: no promise is broken}
    - {check: lost == 0, because: a majority is there all the time}
    - {check: writes_stopped < 1s, because: "a leader that stops is replaced after 1 to 100 ms, or 101 to 600 ms"}
