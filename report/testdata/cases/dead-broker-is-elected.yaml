name: dead-broker-is-elected
duration: 60s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  kafka: {version: "4.2", topic: {min.insync.replicas: 2}}
faults:
  - {at: 10s, action: kill, selector: broker-1, duration: 30s}
  - {at: 15s, action: power-loss, selector: broker-2, duration: 15s}
x-view: result
x-must:
  - {side: write, rule: kafka.leader-not-fenced, host: broker-1, setting: broker.broker.session.timeout.ms}
  - {side: write, rule: kafka.leader-not-fenced, host: broker-2, setting: broker.broker.session.timeout.ms}
  - {side: write, rule: kafka.below-min-isr}
