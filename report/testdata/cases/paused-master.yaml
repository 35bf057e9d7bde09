name: paused-master
duration: 40s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 2, producerRate: 50, consumersPerTopic: 1}
systems:
  rocketmq: {version: "5.5", mode: controller, slaves: 2}
faults:
  - {at: 10s, action: pause, selector: primary, duration: 6s}
x-view: result
x-must:
  - {side: write, blocker: failure-undetected, rule: rocketmq.master-heartbeat, host: broker-a-0}
