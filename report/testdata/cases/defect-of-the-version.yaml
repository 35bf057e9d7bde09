# Why names a defect, so the Plan is the upgrade. It stops before 5.2, from which DLedger loses messages in a crash.
name: defect-of-the-version
duration: 90s
workload: {partitionsPerTopic: 4, producerRate: 50}
systems:
  rocketmq:
    version: "4.7.1"
    mode: dledger
    broker: {brokerRole: ASYNC_MASTER, flushDiskType: ASYNC_FLUSH, transientStorePoolEnable: true, transientStorePoolSize: 3}
faults:
  - {at: 10s, duration: 60s, action: kill, selector: primary}
x-fix: true
x-view: report
x-golden: true
x-race:   # the stop of reads leads the report
  - {side: read, rule: rocketmq.pull-on-closed-connection}
  - {verdict: pass, text: "rocketmq: consumers could not read"}
x-must:
  - {side: read, kind: down, rule: rocketmq.pull-on-closed-connection, host: consumer-0, fault: fault-1}
  - {fix: read_downtime, setting: version=5.1.4}
x-must-not:
  - {fix: read_downtime, setting: brokerGroups}
