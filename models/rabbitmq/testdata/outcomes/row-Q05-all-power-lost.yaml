# row: Q5
name: row-Q05-all-power-lost
title: The whole cluster loses power
duration: 60s
boot: {os: 5s}
streams:
  - name: q
    home: n1
    backlog: {messages: 1000}
    producers: [{count: 2, rate: 100}]
    consumers: [{start: drain}]
systems:
  rabbitmq: {version: "3.13", nodes: 3, queue: {x-queue-type: quorum}}
faults:
  - {name: power, at: 10s, duration: 5s, action: power-loss, selector: brokers, crash: all}
expect:
  rabbitmq:
    - {check: violations == 0, because: no promise is broken}
    - {check: lost == 0, because: a majority has synced what was confirmed}
    - {check: writes_stopped in 15s..26s, because: "5 s off, 5 s for the system, 6.8 to 7.8 s of boot, and an election that a vote too early repeats after 5 to 6 s"}
