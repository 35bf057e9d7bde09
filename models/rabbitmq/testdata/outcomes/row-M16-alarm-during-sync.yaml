# row: M16
name: row-M16-alarm-during-sync
title: A memory alarm while a queue is synchronised
duration: 60s
network: {bandwidth: 40MB}
streams:
  - name: q
    home: n1
    backlog: {messages: 40000}
    producers: [{count: 1, rate: 50, at: n2}]
    consumers: [{at: n1, prefetch: 20, process: 10ms}]
systems:
  rabbitmq: {version: "3.12", nodes: 3}
setup:
  - {do: set-policy, name: ha, pattern: ".*", definition: {ha-mode: all, ha-sync-mode: manual}}
  - {do: wait, for: 5s}
faults:
  - {name: memory, at: 10s, duration: 15s, action: memory, selector: n1, used: 60%}
operations:
  - {name: sync, at: 10s, do: sync-queue, queue: q-0}
expect:
  rabbitmq:
    - {check: lost == 0, because: nothing is touched}
    - {check: reads_stopped in 13s..23s, because: "the synchronisation has blocked the queue, and waits until the alarm is over: 15 s, and the rest of the copying"}
    - {check: writes_stopped in 13s..23s, because: publishers are blocked by the alarm and by the queue}
