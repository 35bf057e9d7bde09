# row: M17
name: row-M17-exactly-2
title: "exactly 2: the master is killed, and its heir before the new mirror is synchronised"
duration: 50s
streams:
  - name: q
    home: n1
    backlog: {messages: 2000}
    producers: [{count: 2, rate: 100}]
    consumers: [{start: drain}]
systems:
  rabbitmq: {version: "3.12", nodes: 3, policy: {ha-mode: exactly, ha-params: 2, ha-sync-mode: manual}}
faults:
  - {name: first, at: 10s, duration: 25s, action: kill, selector: primary(q)}
  - {name: second, at: 15s, duration: 20s, action: kill, selector: primary(q)}
expect:
  rabbitmq:
    - {check: violations == 0, because: the setting allows it}
    - {check: lost.unsynced-mirror-promoted >= 2000, because: "the replacement had only what came after it joined"}
    - {check: writes_stopped < 2s, because: somebody takes over each time}
