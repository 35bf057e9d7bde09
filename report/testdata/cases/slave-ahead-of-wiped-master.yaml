# It is the master that reaches the offset of its slave.
name: slave-ahead-of-wiped-master
duration: 120s
seed: 2
systems:
  rocketmq: {version: "4.9", mode: classic, broker: {brokerRole: SYNC_MASTER}}
streams: [{name: t0, partitions: 4, producers: [{rate: 50, send: sync}], consumers: [{count: 1}]}]
faults: [{at: 25s, action: wipe, selector: primary, duration: 10s}]
x-must:
  - {event: in-sync, text: "broker-a-1 has a longer log than broker-a-0"}
  - {event: in-sync, text: "their contents differ"}
x-must-not:
  - {event: in-sync, text: "catches up"}
