# 5.5 deprecates DLedger mode.
name: deprecated-mode
duration: 70s
workload: {topics: 1, partitionsPerTopic: 1, producerRate: 20}
systems:
  rocketmq: {version: "5.5", mode: controller, slaves: 1, broker: {allAckInSyncStateSet: true}}
faults:
  - {at: 10s, duration: 40s, action: partition, selector: primary, clients: reach-all}
x-fix: true
x-other-seeds: 2
x-view: report
x-golden: true
x-must:
  - {harm: lost}
x-must-not:
  - {setting: mode=dledger}
  - {text: DLedger}
