# The follower's session ends the whole wait, although the lag timer is the only one that a sample finds at first.
name: one-wait-for-the-session
duration: 35s
zones: {a: [broker-1, zk-1], b: [broker-2, zk-2], c: [broker-3, zk-3]}
systems:
  kafka: {version: "3.6", coordination: zookeeper}
streams:
  - {name: t, partitions: 3, producers: [{rate: 30, keys: 12}]}
faults:
  - {at: 5s, duration: 25s, action: partition, selector: zone(b), clients: majority}
x-race:
  - {side: write, until: "TCP retransmits"}
x-must:
  - {side: write, rule: kafka.failed-follower, setting: broker.zookeeper.session.timeout.ms=18000}
  - {side: write, until: "the network partition heals and TCP retransmits"}
x-must-not:
  - {names: replica.lag.time.max.ms}
