name: zookeeper-session
duration: 50s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  kafka: {version: "3.9", coordination: zookeeper}
faults:
  - {at: 10s, action: kill, selector: primary, duration: 25s}
x-view: result
x-must:
  - {side: write, rule: kafka.leader-session, host: broker-1, setting: broker.zookeeper.session.timeout.ms}
  - {side: write, rule: kafka.leader-session, setting: broker.zookeeper.session.timeout.ms=18000}
