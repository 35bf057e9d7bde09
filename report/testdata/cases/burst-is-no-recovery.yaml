# Retries reach the other group once, while the frozen master still blocks its queues.
name: burst-is-no-recovery
duration: 40s
workload: {producerRate: 20, partitionsPerTopic: 4}
systems: {rocketmq: {version: "5.3", brokerGroups: 2}}
faults: [{at: 15s, duration: 20s, action: pause, selector: master(b)}]
x-must:
  - {side: write, kind: down, from: 14..16, length: 19..}
  - {event: harm, names: sendMsgTimeout=3000}
x-must-not:
  - {side: write, kind: down, from: 14..16, length: ..19}
