# row: C22
name: row-C22-start-order
title: All nodes are stopped; the first that stopped is started first
duration: 90s
streams:
  - name: q
    home: n1
    backlog: {messages: 500}
    producers: [{count: 2, rate: 100}]
    consumers: [{start: drain}]
systems:
  rabbitmq: {version: "3.12", nodes: 3}
operations:
  - {at: 10s, do: stop, order: [n1, n2, n3], wait: none, pause: 2s}
  - {at: 20s, do: start, selector: n1, wait: none}
  - {at: 45s, do: start, order: [n2, n3], wait: none, pause: 2s}
expect:
  rabbitmq:
    - {check: lost == 0, because: every persistent message is on the home's disk}
    - {check: writes_stopped in 43s..58s, because: "n1 waits for n3, which stopped last and starts at 47 s; the wait would end after 10 times 30 s"}
