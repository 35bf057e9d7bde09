# row: M13, M14
name: row-M13-rolling-restart
title: Rolling restart of a mirrored queue whose backlog is never drained
duration: 90s
streams:
  - name: q
    home: n1
    backlog: {messages: 2000}
    producers: [{count: 2, rate: 50}]
    consumers: [{at: n3, start: drain}]
systems:
  rabbitmq-manual: {model: rabbitmq, version: "3.12", nodes: 3, policy: {ha-mode: all, ha-sync-mode: manual}}
  rabbitmq-always: {like: rabbitmq-manual, policy: {ha-promote-on-shutdown: always}}
  rabbitmq-automatic: {like: rabbitmq-manual, policy: {ha-sync-mode: automatic}}
operations:
  - {at: 10s, do: restart, order: [n1, n2, n3], wait: ready, pause: 5s}
expect:
  all: [violations == 0]
  rabbitmq-manual:
    - {check: lost == 0, because: the last synchronised copy closes the queue instead of letting an empty one take over}
    - {check: writes_stopped in 6.5s..10s, because: "the third restart: nobody is synchronised, the queue waits 6.8 to 7.8 s for n3"}
  rabbitmq-always:
    - {check: lost.unsynced-mirror-promoted >= 2000, because: an empty mirror takes over in the third restart}
  rabbitmq-automatic:
    - {check: lost == 0, because: each node is synchronised before the next one goes}
    - {check: writes_stopped < 2s, because: a mirror takes over each time}
    - {check: elections in 2..3, because: masters move to whoever was not restarted yet}
