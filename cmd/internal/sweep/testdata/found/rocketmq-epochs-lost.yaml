# The other way round: the file of epochs forgets the older ones, and a slave whose log ends before the first that is
# left gets nothing more from its master.
name: epochs-lost
title: the master loses the file of epochs, but not its log
seed: 565
duration: 20s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 39, consumersPerTopic: 1}
systems:
  rocketmq: {version: "5.3", slaves: 2, mode: controller}
faults:
  - {name: f1, at: 2s, duration: 1s, action: power-loss, selector: replica, crash: all}
  - {name: f2, at: 3s, duration: 1s, action: power-loss, selector: replica}
  - {name: f3, at: 18s, duration: 1s, action: power-loss, selector: broker-a-0}
expect:
  all: [violations == 0, lost == 0]
