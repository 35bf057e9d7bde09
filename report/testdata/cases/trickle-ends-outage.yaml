# One batch does not end a stall of the consumers.
name: trickle-ends-outage
seed: 42
duration: 90s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 2, producerRate: 100, consumersPerTopic: 1}
systems:
  rocketmq: {version: "4.9", broker: {brokerRole: SYNC_MASTER}}
faults:
  - {name: crash, at: 10s..12s, duration: 30s, action: kill, selector: primary}
x-must:
  - {side: read, kind: down, entry: resumed, rule: rocketmq.subscription-unknown}
  - {side: read, kind: down, entry: resumed, rule: rocketmq.pull-held-by-slave}
