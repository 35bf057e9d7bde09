# The failed sends get a Why too, and what clients did after the power loss is no event of the loss.
name: loss-beside-failed-sends
duration: 30s
seed: 3
workload: {partitionsPerTopic: 8, producersPerTopic: 2, consumersPerTopic: 2, producerRate: 600, messageSize: 2KiB}
systems:
  rocketmq: {version: "5.5", mode: classic, brokerGroups: 2}
faults:
  - {at: 10s, action: power-loss, selector: master(a), duration: 10s}
x-fix: true
x-says:
  - "1 message lost"
  - "2,508 failed Why broker-a-0 loses power; the NameServers still list"
x-never:
  - "retries it on another broker group"
