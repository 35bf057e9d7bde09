# row: C8
name: row-C08-home-stopped
title: The home is stopped in order and started
duration: 40s
streams:
  - name: q
    home: n1
    backlog: {messages: 500}
    producers: [{count: 2, rate: 100, at: n2}]
    consumers: [{at: n3, start: drain}]
systems:
  rabbitmq: {version: "3.12", nodes: 3}
  rabbitmq-transient: {like: rabbitmq, producer: {delivery_mode: 1}}
faults:
  - {name: stop, at: 10s..12s, duration: 5s, action: stop, selector: home(q)}
expect:
  all: [violations == 0, reordered == 0]
  rabbitmq:
    - {check: lost == 0, because: persistent messages are written and synced at the latest by the stop}
    - {check: redelivered == 0, because: after a clean stop nothing counts as delivered}
    - {check: writes_stopped in 11.5s..14s, because: "5 s down, 6.8 to 7.8 s of boot"}
  rabbitmq-transient:
    - {check: lost >= 1400, because: transient messages are not recovered}
