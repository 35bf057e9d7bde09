# row: C1
name: row-C01-home-killed
title: One copy, the home's process is killed and started again after 10 s
duration: 45s
streams:
  - name: q
    home: n1
    backlog: {messages: 500}
    producers: [{count: 2, rate: 100, at: n2, resend: unknown}]
    consumers: [{at: n3, start: drain}]
systems:
  rabbitmq: {version: "3.12", nodes: 3}
faults:
  - {name: crash, at: 10s..12s, duration: 10s, action: kill, selector: home(q)}
expect:
  rabbitmq:
    - {check: violations == 0, because: nothing may go that no rule allows}
    - {check: lost == 0, because: a confirm of version 1 follows the sync of the journal}
    - {check: writes_stopped in 16.5s..19s, because: "10 s down, 6.8 to 7.8 s of boot"}
    - {check: redelivered >= 500, because: after a dirty stop everything recovered counts as delivered}
