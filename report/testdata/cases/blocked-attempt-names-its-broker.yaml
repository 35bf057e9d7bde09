# A synchronous send has the blocker of the broker at which it waited.
name: blocked-attempt-names-its-broker
duration: 240s
systems:
  rocketmq: {version: "4.9", brokerGroups: 2, slaves: 0}
streams:
  - {name: ev, partitions: 4, producers: [{rate: [{from: 0s, rate: 20}, {from: 20s, rate: 0}, {from: 100s, rate: 20}], send: sync, idleTimeout: 20s}], consumers: [{count: 1}]}
x-race:
  - {side: write, kind: down}
x-must:
  - {side: write, rule: common.idle-connection-dropped, host: broker-b-0, names: 20}
  - {side: write, kind: down, rule: common.idle-connection-dropped, host: broker-a-0, for: 2.5..3.5}
