# row: 19, B10
name: row-19-slave-gone-sync-5
title: SYNC_MASTER of 5.x with inSyncReplicas=2 waits 3 s per send for as long as the slave is away
seed: 1
duration: 60s
slo: 200ms # so that short interruptions count
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 100, consumersPerTopic: 1}
systems:
  in-sync-2: {model: rocketmq, version: "5.3", broker: {brokerRole: SYNC_MASTER, inSyncReplicas: 2}, producer: {sendMsgTimeout: 6000}}
  default: {like: in-sync-2, broker: {brokerRole: SYNC_MASTER, inSyncReplicas: 1}}
  quirk-off: {like: in-sync-2, quirks: [-sync-never-degrades]}
faults:
  - {name: slave, at: 8s..9s, duration: 40s, action: kill, selector: replica}
expect:
  all: [lost == 0]
  in-sync-2:
    - {check: "p50 in 2.9s..3.1s", during: slave, because: slaveTimeout}
    - {check: "send_status.FLUSH_SLAVE_TIMEOUT in 3900..5200", because: "100/s for 43 s and until the slave reports"}
    - {check: "send_status.SLAVE_NOT_AVAILABLE == 0", because: there is no such answer in 5.x}
  default:
    - {check: writes_stopped == 0s, because: inSyncReplicas=1 waits for nobody}
    - {check: "send_status.FLUSH_SLAVE_TIMEOUT == 0", because: the same}
  quirk-off:
    - {check: "send_status.SLAVE_NOT_AVAILABLE >= 3000", because: "100/s for 43 s"}
