# row: M32
name: row-M32-transient-mirrored
title: Transient messages in synchronised mirrors
duration: 50s
streams:
  - name: q
    home: n1
    backlog: {messages: 1000}
    producers: [{count: 1, rate: 100, at: n2}]
    consumers: [{at: n3, start: drain}]
systems:
  rabbitmq-master: {model: rabbitmq, version: "3.12", nodes: 3, producer: {delivery_mode: 1}, policy: {ha-mode: all, ha-sync-mode: automatic}}
  rabbitmq-all: {like: rabbitmq-master}
faults:
  - {name: crash, at: 10s, duration: 8s, action: kill, selector: primary(q), systems: [rabbitmq-master]}
  - {name: all, at: 10s, duration: 8s, action: kill, selector: brokers, systems: [rabbitmq-all]}
expect:
  all: [violations == 0]
  rabbitmq-master:
    - {check: lost == 0, because: the mirrors hold transient messages in memory too}
    - {check: writes_stopped < 1s, because: the oldest mirror takes over}
  rabbitmq-all:
    - {check: lost >= 1990, because: nobody recovers a transient message}
