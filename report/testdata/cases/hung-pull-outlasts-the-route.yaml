# The hung pull decides the read downtime, not the route poll.
name: hung-pull-outlasts-the-route
duration: 60s
systems: {rocketmq: {version: "4.9", broker: {transientStorePoolEnable: true}}}
workload: {partitionsPerTopic: 4, producerRate: 150}
faults: [{at: 15130ms, duration: 5s, action: kill, selector: primary}]
x-must:
  - {side: read, rule: rocketmq.pull-on-closed-connection, setting: consumer.consumerTimeoutMillisWhenSuspend=30000, names: 5.1.3}
x-must-not:
  - {side: read, setting: consumer.pollNameServerInterval}
