# A broker that was frozen for longer than its session hears who leads now only when it has registered again.
name: frozen-broker-lost-its-session
duration: 50s
seed: 8
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 1, producerRate: 50, consumersPerTopic: 1}
systems:
  kafka:
    version: "3.9"
    brokers: 3
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
faults: [{at: 5s, duration: 25s, action: pause, selector: primary}]
x-view: result
x-must:
  - {side: write, until: "until broker-1 unfreezes"}
  - {event: noticed, host: broker-1, names: ZooKeeper, at: 17..26}
x-must-not:
  - {unexplained: true}
