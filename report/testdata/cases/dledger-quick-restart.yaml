# The old leader is back before the others miss it.
name: dledger-quick-restart
duration: 120s
systems:
  rocketmq: {version: "4.9", mode: dledger}
streams:
  - {name: orders, partitions: 4, producers: [{rate: 50, send: sync}], consumers: [{count: 2}]}
faults:
  - {at: 15s, duration: 100ms, action: kill, selector: primary}
x-race:
  - {side: write, kind: down, length: 3.1..4}   # longer than a send's timeout, and shorter than the followers' patience
x-must:
  - {side: write, kind: down, rule: wait.critical-path, names: broker-a-0}
x-must-not:
  - {side: write, kind: down, rule: rocketmq.dledger-electing}
