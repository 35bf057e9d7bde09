# The new master refuses messages until the other slave has heard of it from a NameServer.
name: slave-that-looks-for-its-master
duration: 60s
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 1, producerRate: 50}
systems:
  rocketmq: {version: "5.3", mode: controller, slaves: 2, broker: {allAckInSyncStateSet: true, minInSyncReplicas: 2}}
faults: [{at: 8s, action: kill, selector: primary, permanent: true}]
x-cures: [rocketmq.broker.registerNameServerPeriod=10000]
x-view: result
x-must:
  - {side: write, rule: rocketmq.master-address-unknown, host: broker-a-1, names: registerNameServerPeriod=30000}
x-must-not:
  - {unexplained: true}
