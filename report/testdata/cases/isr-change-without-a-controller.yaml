# Before 2.7, the leader writes a change of the ISR to ZooKeeper itself.
name: isr-change-without-a-controller
duration: 120s
systems:
  kafka: {version: "2.4", topic: {min.insync.replicas: 2}, producer: {acks: all}}
streams:
  - {name: logs, partitions: 3, producers: [{rate: 60}], consumers: [{count: 1}]}
faults:
  - {at: 10s, duration: 60s, action: kill, selector: zk-1+zk-2}
  - {at: 30s, duration: 60s, action: kill, selector: broker-3}
x-must:
  - {side: write, kind: down, rule: [kafka.isr-cannot-shrink, kafka.zookeeper-no-quorum]}
x-must-not:
  - {rule: kafka.isr-change-pending}
x-verbose:
  - {side: write, rule: kafka.isr-write-pending}
