# One producer is down for much longer than the other.
name: longer-wait-untold
duration: 50s
workload: {topics: 1, partitionsPerTopic: 4, messageSize: 256B, producersPerTopic: 2, producerRate: 20, consumersPerTopic: 1}
systems:
  rocketmq: {version: "5.5", mode: controller}
faults:
  - {at: 10s, action: kill, selector: primary, duration: 20s}
x-must:
  - {side: write, kind: down, entry: resumed, client: producer-1, rule: rocketmq.route-to-former-master, length: ..31}
  - {harm: failed, rule: rocketmq.route-to-former-master}
x-must-not:
  - {side: write, client: [producer-0, producer-1]}
