# row: M4
name: row-M04-mirror-killed
title: A mirror's process is killed
duration: 40s
streams:
  - name: q
    home: n1
    producers: [{count: 2, rate: 100, at: n1}]
    consumers: [{at: n1}]
systems:
  rabbitmq: {version: "3.12", nodes: 3, policy: {ha-mode: all, ha-sync-mode: automatic}}
faults:
  - {name: crash, at: 10s..12s, duration: 10s, action: kill, selector: mirror(q)}
expect:
  rabbitmq:
    - {check: lost == 0, because: the master has everything}
    - {check: violations == 0, because: no promise is broken}
    - {check: duplicates == 0, because: the master is not concerned}
    - {check: writes_stopped < 1300ms, because: "confirms in flight complete when the mirror is down; the one that takes its place is waited for"}
    - {check: elections == 0, because: nobody is promoted}
