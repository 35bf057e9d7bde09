name: sync-master-without-slave
duration: 45s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  rocketmq: {version: "5.5", broker: {brokerRole: SYNC_MASTER, inSyncReplicas: 2}}
faults:
  - {at: 10s, action: kill, selector: replica, duration: 20s}
x-view: result
x-must:
  - {harm: weak, rule: common.server-down, host: broker-a-1}
  - {side: write, rule: rocketmq.sync-slave, setting: broker.inSyncReplicas=2}
