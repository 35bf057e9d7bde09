# row: Q2
name: row-Q02-leader-silent
title: The leader is cut off in silence; clients reach every node
duration: 70s
streams:
  - name: q
    home: n1
    producers: [{count: 1, rate: 100, at: n2, stay: true, maxInFlight: 200}, {count: 1, rate: 100, at: n1, stay: true, maxInFlight: 200}]
    consumers: [{at: n3, prefetch: 20}]
systems:
  rabbitmq: {version: "3.13", nodes: 3, queue: {x-queue-type: quorum}}
  rabbitmq-short: {like: rabbitmq, broker: {net_ticktime: 4}}
  rabbitmq-3.8.8: {like: rabbitmq, version: "3.8.8"}
faults:
  - {name: cut, at: 10s..14s, duration: 25s, action: partition, between: [n1, n2+n3]}
expect:
  all:
    - {check: violations == 0, because: nothing may go that no rule allows}
    - {check: lost == 0, because: a minority leader never confirms}
    - {check: nacked == 0, because: it does not refuse either}
  rabbitmq:
    - {check: writes_stopped in 5.1s..11.9s, because: "aten looks every 5 s, 0.15 s of silence count; then 5 to 6 s"}
    - {check: write_outage in 24s..45s, because: "the minority's publisher hangs until it can follow the new leader"}
  rabbitmq-short:
    - {check: writes_stopped in 4s..7s, because: "net_ticktime to 1.25 times that, then 101 to 600 ms"}
  rabbitmq-3.8.8:
    - {check: writes_stopped in 1.1s..3.9s, because: "until 3.8.8 aten looks every second; then 1 to 2 s"}
