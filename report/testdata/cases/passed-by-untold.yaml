# Skipped messages are told although none is lost.
name: passed-by-untold
duration: 70s
seed: 5
workload: {topics: 1, partitionsPerTopic: 4, messageSize: 256B, producersPerTopic: 2, producerRate: 50, consumersPerTopic: 1}
systems:
  rocketmq: {version: "5.5"}
faults:
  - {at: 10s, action: wipe, selector: primary, duration: 20s}
x-must:
  - {harm: skipped, by: "#8539"}
  - {event: harm, text: "are skipped"}
x-must-not:
  - {harm: lost}
