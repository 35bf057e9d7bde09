name: restarted-master-rejects-pulls
seed: 42
duration: 90s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 2, producerRate: 100, consumersPerTopic: 1}
systems:
  rocketmq: {version: "4.9", broker: {brokerRole: SYNC_MASTER}}
faults:
  - {name: crash, at: 10s..12s, duration: 30s, action: kill, selector: primary}
x-view: result
x-must:
  - {side: read, rule: rocketmq.subscription-unknown, host: broker-a-0, setting: consumer.heartbeatBrokerInterval}
  - {side: read, rule: rocketmq.subscription-unknown, setting: consumer.heartbeatBrokerInterval=30000}
