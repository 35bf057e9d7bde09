# row: M7, M8
name: row-M07-unsynced-promoted
title: The only full copy is killed, mirrors never received the backlog
duration: 50s
streams:
  - name: q
    home: n1
    backlog: {messages: 3000}
    producers: [{count: 2, rate: 100, at: n2}]
    consumers: [{at: n3, start: drain}]
systems:
  rabbitmq-always: {model: rabbitmq, version: "3.12", nodes: 3}
  rabbitmq-when-synced: {like: rabbitmq-always}
  rabbitmq-two-nodes: {like: rabbitmq-always, nodes: 2, streams: [{name: q, home: n1, backlog: {messages: 3000}, producers: [{count: 2, rate: 100, at: n2}], consumers: [{at: n2, start: drain}]}]}
setup:
  - {do: set-policy, name: ha, pattern: ".*", systems: [rabbitmq-always], definition: {ha-mode: all, ha-sync-mode: manual, ha-promote-on-failure: always}}
  - {do: set-policy, name: ha, pattern: ".*", systems: [rabbitmq-when-synced, rabbitmq-two-nodes], definition: {ha-mode: all, ha-sync-mode: manual, ha-promote-on-failure: when-synced}}
  - {do: wait, for: 5s}
faults:
  - {name: crash, at: 10s..12s, duration: 10s, action: kill, selector: home(q)}
expect:
  all: [violations == 0]
  rabbitmq-always:
    - {check: lost.unsynced-mirror-promoted == 3000, because: "everything from before the mirror joined, for ever: the old master drops it when it rejoins"}
    - {check: lost == 3000, because: nothing else goes}
    - {check: writes_stopped < 1s, because: somebody is promoted at once}
  rabbitmq-when-synced:
    - {check: lost == 0, because: the candidate refuses and the old master's disk is whole}
    - {check: writes_stopped in 16s..19.5s, because: "10 s down and 6.8 to 7.8 s of boot"}
    - {check: nacked >= 1500, because: "a further mirror goes on without confirming; when the old master is back, all that hangs is nacked"}
  rabbitmq-two-nodes:
    - {check: lost == 0, because: the same with one mirror}
    - {check: nacked >= 1000, because: "with one mirror every process is down, so that publishes are nacked"}
