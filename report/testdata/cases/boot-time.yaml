name: boot-time
duration: 60s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  kafka: {version: "4.2", topic: {replication.factor: 1}}
faults:
  - {at: 10s, action: power-loss, selector: primary, duration: 5s}
x-view: result
x-must:
  - {side: write, blocker: server-starting, rule: common.booting, host: broker-1}
