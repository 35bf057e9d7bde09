# The load ends before the broker is back, so the downtime is a lower bound. The test message then succeeds.
name: outage-cut-at-the-end
duration: 20s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  rocketmq: {version: "5.5"}
faults:
  - {at: 15s, action: power-loss, selector: primary, duration: 4s}
x-must:
  - {side: write, kind: down, entry: stands, quiet: true, length: 5..}
  - {text: [≥, down for at least]}
x-must-not:
  - {side: write, open: true}
