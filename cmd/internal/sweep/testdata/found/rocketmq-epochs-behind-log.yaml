# A master that loses the end of its log with the power may stand before its own last epoch. No slave enters its
# SyncStateSet then until new messages have made up for it, and none come here.
name: epochs-behind-log
title: the master loses its log's end, but not the file of epochs
seed: 154
duration: 21s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 28, consumersPerTopic: 0}
systems:
  rocketmq: {version: "5.3", slaves: 2, mode: controller}
faults:
  - {name: f1, at: 16943ms, duration: 339ms, action: stop, selector: primary}
  - {name: f2, at: 19s, duration: 1s, action: power-loss, selector: broker-a-1}
expect:
  all: [violations == 0, lost >= 1]
