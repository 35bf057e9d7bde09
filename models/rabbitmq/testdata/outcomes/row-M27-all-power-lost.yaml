# row: M27
name: row-M27-all-power-lost
title: The whole cluster loses power
duration: 80s
boot: {os: 5s}
streams:
  - name: q
    home: n1
    backlog: {messages: 1000}
    producers: [{count: 2, rate: 100}]
    consumers: [{start: drain}]
systems:
  rabbitmq: {version: "3.12", nodes: 3, policy: {ha-mode: all, ha-sync-mode: automatic}}
faults:
  - {name: power, at: 10s, duration: 5s, action: power-loss, selector: brokers, crash: all}
expect:
  rabbitmq:
    - {check: violations == 0, because: no promise is broken}
    - {check: lost == 0, because: the recorded master has synced what it confirmed}
    - {check: writes_stopped in 15s..25s, because: "5 s off, 5 s for the system, 6.8 to 7.8 s of boot"}
    - {check: redelivered >= 1000, because: after a dirty stop everything counts as delivered}
