# row: M1, M2
name: row-M01-master-killed
title: All mirrors are synchronised, the master's process is killed
duration: 45s
slo: 200ms # so that short interruptions count
streams:
  - name: q
    home: n1
    backlog: {messages: 500}
    producers: [{count: 1, rate: 100, at: n2, resend: unknown}, {count: 1, rate: 100, at: n1, resend: unknown}]
    consumers: [{at: n3, prefetch: 20, process: 2ms}]
systems:
  rabbitmq: {version: "3.12", nodes: 3, policy: {ha-mode: all, ha-sync-mode: automatic}}
faults:
  - {name: crash, at: 10s..12s, duration: 10s, action: kill, selector: primary(q)}
expect:
  rabbitmq:
    - {check: violations == 0, because: nothing may go that no rule allows}
    - {check: lost == 0, because: every mirror has everything that was confirmed}
    - {check: writes_stopped < 600ms, during: crash, because: "connections close at once, the group waits 100 ms, then the oldest mirror takes over"}
    - {check: writes_stopped < 1300ms, because: "publishers wait for the new mirror of the node that is back: a tenth of its boot, and the copy"}
    - {check: write_outage < 1300ms, because: "the dead node's publisher goes to the next node after 200 ms"}
    - {check: nacked == 0, because: a mirror that confirmed is enough when the master is down}
    - {check: promoted_unsynced == 0, because: the oldest mirror was synchronised}
    - {check: duplicates <= 60, because: "what was unacknowledged is delivered again, and what was unknown is sent again"}
