name: wiped-master
duration: 70s
workload: {topics: 1, partitionsPerTopic: 4, messageSize: 256B, producersPerTopic: 2, producerRate: 50, consumersPerTopic: 1}
systems:
  rocketmq: {version: "5.5"}
faults:
  - {at: 10s, action: wipe, selector: primary, duration: 20s}
x-view: result
x-must:
  - {harm: skipped, by: "#8539", rule: harm.known-defect}
