# A master that was started anew refuses the pulls of consumers that it has had no heartbeat of.
name: master-that-knows-no-consumer
seed: 5
duration: 60s
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 1, producerRate: 50, consumersPerTopic: 1}
systems:
  rocketmq: {version: "4.9", mode: classic, brokerGroups: 1, slaves: 0}
faults: [{at: 8s, duration: 3s, action: kill, selector: primary}]
x-view: result
x-must:
  - {side: read, rule: rocketmq.subscription-unknown, setting: consumer.heartbeatBrokerInterval=30000}
  - {text: "subscriptions only from their heartbeats"}
x-must-not:
  - {unexplained: true}
