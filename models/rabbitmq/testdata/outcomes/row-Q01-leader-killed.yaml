# row: Q1
name: row-Q01-leader-killed
title: Three members, the leader's node is killed and started again after 10 s
duration: 40s
streams:
  - name: q
    home: n1
    producers: [{count: 1, rate: 100, at: n2, resend: unknown}, {count: 1, rate: 100, at: n1, resend: unknown}]
    consumers: [{at: n3, prefetch: 20, process: 2ms}]
systems:
  rabbitmq: {version: "3.13", nodes: 3, queue: {x-queue-type: quorum}}
faults:
  - {name: crash, at: 10s..12s, duration: 10s, action: kill, selector: leader(q)}
expect:
  rabbitmq:
    - {check: violations == 0, because: nothing may go that no rule allows}
    - {check: lost == 0, because: what was confirmed is on the disks of a majority}
    - {check: writes_stopped < 1s, because: "connections close at once, the first follower's time-out ends after 101 to 600 ms"}
    - {check: nacked == 0, because: commands that are not applied are sent again to the next leader}
    - {check: "elections in 1..2", because: one leader dies}
    - {check: "duplicates <= 60", because: "what was unacknowledged at the dead node and what was unknown comes again"}
