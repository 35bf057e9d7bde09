name: master-down-at-the-end
duration: 20s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  rocketmq: {version: "5.5"}
faults:
  - {at: 15s, action: power-loss, selector: primary, duration: 4s}
x-view: result
x-must:
  - {side: write, rule: rocketmq.no-failover, setting: mode}
