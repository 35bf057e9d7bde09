# From 5.0 on, the role alone does not make a master wait.
name: sync-master-waits-for-no-slave
duration: 4s
workload: {producerRate: 10}
systems:
  rocketmq: {version: "5.5", mode: classic, broker: {brokerRole: SYNC_MASTER}}
x-must:
  - {event: scene, text: "SYNC_MASTER that waits for no slave (inSyncReplicas=1)"}
