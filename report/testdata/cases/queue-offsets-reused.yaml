# The loss needs a defect of the version, whatever minInSyncReplicas is. Only some seeds have it.
name: queue-offsets-reused
duration: 70s
seed: 17
workload: {producerRate: 100}
systems:
  rocketmq: {version: "5.1.4", mode: controller, slaves: 1, broker: {allAckInSyncStateSet: true}}
faults:
  - {at: 20s, duration: 5s, action: kill, selector: primary}
  - {at: 20s, duration: 5s, action: kill, selector: controller, mode: one}
x-other-seeds: 3
x-fix: true
x-view: report
x-golden: true
x-race:
  - {harm: lost}
x-must:
  - {harm: lost, cause: stranded, by: "#7689", rule: harm.known-defect}
  - {harm: lost, rule: harm.known-defect, names: 5.2}
  - {fix: lost, setting: version=5.3, after: 0}
x-must-not:
  - {setting: broker.minInSyncReplicas}
