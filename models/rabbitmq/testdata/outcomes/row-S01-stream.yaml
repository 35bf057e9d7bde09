# row: S1
name: row-S01-stream
title: A stream whose leader's node is killed and comes back
duration: 60s
streams:
  - name: q
    home: n1
    producers: [{count: 1, rate: 100, at: n2, stay: true}, {count: 1, rate: 100, at: n1}]
    consumers: [{at: n3, prefetch: 100, stay: true}, {at: n1, prefetch: 100, group: other}]
systems:
  rabbitmq: {version: "3.12", nodes: 3, queue: {x-queue-type: stream}}
faults:
  - {name: crash, at: 10s..12s, duration: 10s, action: kill, selector: leader(q)}
expect:
  rabbitmq:
    - {check: violations == 0, because: nothing may go that no rule allows}
    - {check: lost == 0, because: "a majority had written what was confirmed, and their page caches live"}
    - {check: skipped == 0, because: every group reads the whole stream from where it was}
    - {check: nacked == 0, because: what is not confirmed goes to the next writer again}
    - {check: writes_stopped < 3s, because: "an election of the coordinator, 0.1 to 0.6 s, then one of the stream"}
    - {check: elections in 1..2, because: one writer dies}
