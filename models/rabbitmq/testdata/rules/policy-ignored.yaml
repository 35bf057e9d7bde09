# Source: rabbit_policy:matches, rabbit_classic_queue:capabilities; a real 3.13.7 was down for 20.0 s
name: policy-ignored
title: A policy with delivery-limit gives a classic queue no mirrors
duration: 40s
drain: {quiet: 15s}
streams: [{name: q, home: n1, producers: [{at: n2, rate: 20}], consumers: [{at: n2}]}]
systems:
  rabbitmq:
    version: "3.13"
    policy: {ha-mode: all, ha-sync-mode: automatic, delivery-limit: 5}
  before-3.10: {like: rabbitmq, version: "3.9"}
faults:
  - {at: 8s, duration: 15s, action: kill, selector: n1}
expect:
  all: [violations == 0, lost == 0]
  rabbitmq: [{check: writes_stopped in 19s..25s, because: the only replica is down for the fault and a boot}]
  before-3.10: [writes_stopped < 1s]
