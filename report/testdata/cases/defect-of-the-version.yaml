# The cause is a defect, so the fix is the upgrade. It stops before 5.2, from which DLedger loses messages in a crash.
name: defect-of-the-version
seed: 3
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
x-race:   # the stop of reads is far longer than that of writes
  - {side: read, rule: rocketmq.pull-on-closed-connection}
  - {metric: write_outage, value: ..10}
  - {metric: read_outage, value: 20..}
x-must:
  - {side: read, kind: down, rule: rocketmq.pull-on-closed-connection, host: consumer-0}
  - {fix: read_downtime, setting: version=5.1.4}
x-must-not:
  - {fix: read_downtime, setting: brokerGroups, after: 1..}   # more brokers come first only if they remove the stop altogether
