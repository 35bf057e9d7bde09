name: stale-route
duration: 50s
workload: {topics: 1, partitionsPerTopic: 4, messageSize: 256B, producersPerTopic: 2, producerRate: 20, consumersPerTopic: 1}
systems:
  rocketmq: {version: "5.5", mode: controller}
faults:
  - {at: 10s, action: kill, selector: primary, duration: 20s}
x-view: result
x-must:
  - {harm: failed, rule: rocketmq.route-to-former-master, host: [producer-1, broker-a-0], setting: producer.pollNameServerInterval}
  - {side: write, rule: rocketmq.route-to-former-master, setting: producer.pollNameServerInterval=30000}
