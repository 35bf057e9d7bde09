# The master loses the end of its log, which its slave keeps. Replication resumes at the slave's end, while consumers still read from the slave.
name: slave-lacks-what-its-master-rewrote
duration: 210s
boot: {os: 1s}
systems:
  rocketmq:
    version: "5.5"
    brokerGroups: 2
    slaves: 1
    broker: {slaveReadEnable: true, brokerRole: SYNC_MASTER, inSyncReplicas: 2}
    producer: {requireSendOK: true, sendLatencyFaultEnable: true}
streams: [{name: orders, partitions: 3, producers: [{count: 3, rate: 10}], consumers: [{count: 3}]}]
faults: [{at: 3s..5s, duration: 170s, action: power-loss, selector: primary}]
x-view: result
x-race:
  - {harm: skipped}
x-must:
  - {harm: skipped, by: ConsumeQueue.putMessagePositionInfo}
