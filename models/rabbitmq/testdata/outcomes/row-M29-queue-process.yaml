# row: M29
name: row-M29-queue-process
title: The master's queue process crashes, its node lives
duration: 30s
network: {latency: 5ms, jitter: 1ms}
streams:
  - name: q
    home: n1
    producers: [{count: 2, rate: 500, at: n2, resend: unknown}]
    consumers: [{at: n3, start: drain}]
systems:
  rabbitmq: {version: "3.12", nodes: 3, policy: {ha-mode: all, ha-sync-mode: automatic}}
  rabbitmq-single: {model: rabbitmq, version: "3.12", nodes: 3}
faults:
  - {name: crash, at: 10s..12s, action: kill, selector: home(q), process: queue(q)}
expect:
  all: [violations == 0, lost == 0]
  rabbitmq:
    - {check: nacked in 1..60, because: what waited for the crashed process is refused at once}
    - {check: duplicates in 1..60, because: the mirrors keep what was refused and is sent again}
    - {check: writes_stopped < 1s, because: a mirror is promoted after 100 ms}
  rabbitmq-single:
    - {check: nacked in 1..300, because: "what waited for the crashed process is refused at once, and what comes before it has recovered"}
    - {check: writes_stopped < 1s, because: its supervisor starts it again and it recovers from its files}
