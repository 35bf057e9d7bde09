# The load sees only 2 s of a downtime that never ends.
name: master-dies-just-before-the-end
duration: 60s
workload: {producerRate: 10}
systems:
  rocketmq: {version: "5.3", broker: {brokerRole: SYNC_MASTER, inSyncReplicas: 2}, producer: {requireSendOK: true}}
faults:
  - {at: 58s, action: kill, selector: primary, permanent: true}
