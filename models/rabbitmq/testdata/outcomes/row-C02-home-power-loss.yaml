# row: C2
name: row-C02-home-power-loss
title: One copy, the home's machine loses power
duration: 60s
boot: {os: 5s}
workload: {messageSize: 8KiB}
streams:
  - name: q
    home: n1
    backlog: {messages: 500}
    producers: [{count: 2, rate: 100, at: n2}]
    consumers: [{at: n3, start: drain}]
systems:
  rabbitmq: {version: "3.12", nodes: 3}
  rabbitmq-3.13: {like: rabbitmq, version: "3.13"}
faults:
  - {name: power, at: 10s..12s, duration: 5s, action: power-loss, selector: home(q), crash: all}
expect:
  all: [violations == 0]
  rabbitmq:
    - {check: lost == 0, because: "up to 3.12 index and shared store are synced before the confirm"}
    - {check: writes_stopped in 16s..19s, because: "5 s off, 5 s for the system, 6.8 to 7.8 s of boot"}
  rabbitmq-3.13:
    - {check: lost.unsynced-page-cache >= 1000, because: "a body of 4 KiB and more is only written, and its entry without it is dropped"}
