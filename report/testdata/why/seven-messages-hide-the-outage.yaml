# A loss of a few messages on another seed does not displace the outage.
name: seven-messages-hide-the-outage
duration: 75s
seed: 6
workload: {partitionsPerTopic: 4, producerRate: 100}
systems:
  rocketmq: {version: "5.3", mode: controller, slaves: 2}
faults:
  - {at: 15s, action: power-loss, selector: primary}
x-other-seeds: 2
x-says:
  - "messages skipped with --seed 8"
  - "writes stopped for 39.2 s; 134 sends were late, 3,782 failed"
