# A cause is told only of the partitions of which it is true, and the healthy partition has its own downtime.
name: leader-and-follower-of-one-broker
duration: 45s
systems:
  kafka: {version: "3.9", coordination: kraft, topic: {replication.factor: 2, min.insync.replicas: 2}}
streams: [{name: orders, partitions: 3, producers: [{rate: 9, route: each, maxInFlight: 100}], consumers: [{count: 1}]}]
faults: [{at: 3s, duration: 30s, action: kill, selector: broker-2}]
x-golden: true
x-must:
  - {side: write, rule: kafka.below-min-isr, host: broker-2, setting: topic.min.insync.replicas}
  - {side: write, kind: down, partition: orders-1, rule: kafka.leader-not-fenced}
  - {side: write, kind: down, entry: resumed, partition: orders-2, partitions: 1, rule: wait.held-up}
x-must-not:
  - {side: write, partition: orders-0, rule: kafka.leader-not-fenced}
