# Source: rabbit_mirror_queue_misc.erl, dynamic_ha_SUITE.erl
name: reset
title: An operator resets the node of a queue, with and without mirrors
duration: 30s
workload: {messageSize: 1KiB}
streams:
  - name: q
    home: n1
    backlog: {messages: 500}
    producers: [{count: 1, rate: 100, at: n2}]
    consumers: [{at: n3, start: drain}]
systems:
  mirrored: {model: rabbitmq, version: "3.12", nodes: 3, policy: {ha-mode: all, ha-sync-mode: automatic}}
  single: {model: rabbitmq, version: "3.12", nodes: 3}
operations:
  - {at: 10s, do: reset-node, selector: n1}
expect:
  mirrored:
    - {check: lost == 0, because: a synchronised mirror takes over}
    - {check: writes_stopped < 2s}
  single:
    - {check: lost >= 1400, because: the only copy went with the node's data}
