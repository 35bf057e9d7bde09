# The leader's own disk blocks the writes throughout.
name: stalled-leader-and-dead-follower
duration: 100s
systems:
  kafka: {version: "3.2.1", coordination: zookeeper, topic: {replication.factor: 3, min.insync.replicas: 2}}
streams: [{name: t0, partitions: 3, producers: [{rate: 60, }], consumers: [{count: 1}]}]
faults: [{at: 15s, duration: 40s, action: disk-stall, selector: all, mode: all},{at: 35s, duration: 5s, action: kill, selector: broker-3, },]
x-must:
  - {side: write, kind: down, partition: t0-0, rule: common.disk-stalled, host: broker-1}
x-must-not:
  - {rule: kafka.failed-follower}
  - {rule: kafka.follower-is-controller}
