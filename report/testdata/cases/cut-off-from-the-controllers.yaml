# The network is whole again, but the leader still waits for the answer of a controller that it had asked before.
name: cut-off-from-the-controllers
seed: 2
duration: 50s
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 1, producerRate: 20}
systems:
  kafka: {version: "3.9", brokers: 3, coordination: kraft, topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {acks: all}}
faults: [{at: 10s, duration: 15s, action: partition, selector: primary}]
x-view: result
x-must:
  - {side: write, rule: common.network-partition, host: broker-1}
x-must-not:
  - {unexplained: true}
