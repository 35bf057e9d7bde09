name: full-disk
duration: 60s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 2, producerRate: 50, consumersPerTopic: 1}
systems:
  rocketmq: {version: "4.9", slaves: 0}
faults:
  - {at: 10s, action: disk-full, selector: primary, duration: 30s, fill: 95%}
x-view: result
x-must:
  - {harm: failed, rule: rocketmq.disk-full, host: broker-a-0, setting: broker.diskSpaceWarningLevelRatio}
  - {side: write, rule: rocketmq.disk-full, setting: broker.diskSpaceWarningLevelRatio=90}
