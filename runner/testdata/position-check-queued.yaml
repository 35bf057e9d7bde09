# The group is new and loses its offsets, so its consumer asks for the end of the log behind a request to a silent broker.
name: position-check-queued
seed: 4302
duration: 42s
drain: {quiet: 320s}
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 300B, producersPerTopic: 2, producerRate: 57, consumersPerTopic: 1}
systems:
  kafka:
    version: "0.10"
    brokers: 3
    coordination: zookeeper
    consumer: {group: new}
faults:
  - {name: f1, at: 13s, duration: 21s, action: power-loss, selector: primary, crash: pages, optional: true}
  - {name: f2, at: 15s, duration: 1s, action: power-loss, selector: broker-3, crash: all, optional: true}
  - {name: f3, at: 15811ms, duration: 1929ms, action: power-loss, selector: broker-2, crash: prefix, optional: true}
