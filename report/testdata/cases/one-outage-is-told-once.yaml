# The degraded writes lie within the downtime and have its causes.
name: one-outage-is-told-once
seed: 3
duration: 150s
systems:
  rocketmq: {version: "5.3", mode: acting-master, brokerGroups: 2, broker: {slaveReadEnable: true}}
streams:
  - {name: t, partitions: 2, producers: [{rate: 50, send: sync, maxInFlight: 8, sendLatencyFaultEnable: true}], consumers: [{count: 2, fail: 2%}]}
faults:
  - {at: 25s, duration: 30s, action: power-loss, selector: broker-a-0}
x-must:
  - {side: write, kind: down, entry: stands, length: ..3.5}
x-must-not:
  - {side: write, kind: degraded, partitions: 3..}
