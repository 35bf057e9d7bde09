# Downtime that has not ended is a lower bound.
name: outage-cut-at-the-end
duration: 20s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  rocketmq: {version: "5.5"}
faults:
  - {at: 15s, action: power-loss, selector: primary, duration: 4s}
x-must:
  - {side: write, kind: down, entry: stands, open: true, length: 5..}
  - {text: "+ s"}
