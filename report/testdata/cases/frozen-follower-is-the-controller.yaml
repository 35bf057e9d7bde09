# No lag timeout can remove it.
name: frozen-follower-is-the-controller
duration: 100s
systems:
  kafka: {version: "2.8", coordination: zookeeper, broker: {replica.lag.time.max.ms: 10000}, topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {acks: all}}
streams: [{name: t0, partitions: 1, producers: [{rate: 60}], consumers: [{count: 1}]}]
faults: [{at: 10s, duration: 16s, action: pause, selector: "broker-3", every: 30s, times: 3}, ]
x-view: result
x-must:
  - {side: write, rule: kafka.follower-is-controller, setting: broker.zookeeper.session.timeout.ms}
