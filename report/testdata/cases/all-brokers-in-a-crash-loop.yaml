# The old ZooKeeper sessions keep all brokers from starting.
name: all-brokers-in-a-crash-loop
duration: 120s
systems: {kafka: {version: '3.5', coordination: zookeeper, brokers: 4, topic: {replication.factor: 3, min.insync.replicas: 2}}}
streams: [{name: orders, partitions: 4, producers: [{rate: 100, delivery.timeout.ms: 15000, request.timeout.ms: 5000}], consumers: [{count: 2}]}]
faults: [{at: 20s, action: power-loss, selector: brokers, mode: all, duration: 10s}, {at: 20s, action: power-loss, selector: zookeeper, mode: all, duration: 35s}]
x-must:
  - {side: write, kind: down, rule: [kafka.no-replica-left, kafka.old-session], setting: broker.zookeeper.session.timeout.ms=18000, for: 10..25}
