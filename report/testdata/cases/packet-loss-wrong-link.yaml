# Samples cannot tell which of the lossy links of one broker delays the writes.
name: packet-loss-wrong-link
duration: 100s
systems:
  kafka: {version: "3.9", coordination: kraft, topic: {replication.factor: 3, min.insync.replicas: 2}}
workload: {partitionsPerTopic: 6, producerRate: 100, consumersPerTopic: 2}
faults:
  - {at: 20s, duration: 50s, action: loss, selector: broker-3, percent: 20%}
x-must:
  - {side: write, rule: wait.lossy-host, host: broker-3}
x-must-not:
  - {side: write, rule: common.packet-loss, host: producer-0}
