# row: M10, M11, M12
name: row-M10-master-stopped
title: The master's node is stopped in order, with and without a synchronised mirror
duration: 50s
streams:
  - name: q
    home: n1
    backlog: {messages: 2000}
    producers: [{count: 2, rate: 100, at: n2}]
    consumers: [{at: n3, start: drain}]
systems:
  rabbitmq-synced: {model: rabbitmq, version: "3.12", nodes: 3}
  rabbitmq-default: {like: rabbitmq-synced}
  rabbitmq-always: {like: rabbitmq-synced}
  rabbitmq-3.3: {like: rabbitmq-synced, version: "3.3"}
setup:
  - {do: set-policy, name: ha, pattern: ".*", systems: [rabbitmq-synced], definition: {ha-mode: all, ha-sync-mode: automatic}}
  - {do: set-policy, name: ha, pattern: ".*", systems: [rabbitmq-default, rabbitmq-3.3], definition: {ha-mode: all, ha-sync-mode: manual}}
  - {do: set-policy, name: ha, pattern: ".*", systems: [rabbitmq-always], definition: {ha-mode: all, ha-sync-mode: manual, ha-promote-on-shutdown: always}}
  - {do: wait, for: 5s}
faults:
  - {name: stop, at: 10s..12s, duration: 8s, action: stop, selector: home(q)}
expect:
  all: [violations == 0]
  rabbitmq-synced:
    - {check: lost == 0, because: a synchronised mirror takes over}
    - {check: writes_stopped < 1s, because: at once}
  rabbitmq-default:
    - {check: lost == 0, because: when-synced is the default of a clean stop; the queue waits for its master}
    - {check: writes_stopped in 14.5s..17.5s, because: "8 s down and 6.8 to 7.8 s of boot"}
  rabbitmq-always:
    - {check: lost.unsynced-mirror-promoted == 2000, because: the backlog was on the old master only}
    - {check: writes_stopped < 1s, because: a mirror takes over at once}
  rabbitmq-3.3:
    - {check: lost == 2000, because: "before 3.4.0 a mirror always took over"}
