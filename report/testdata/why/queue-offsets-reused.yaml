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
x-says:
  - "1 message lost with --seed 18; 1 of 4 seeds loses some"
  - "the queue offsets of unconfirmed ones"
  - "fixed in version 5.2"
  - "Fix an upgrade to 5.3: 1 → 0"
x-never:
  - "minInSyncReplicas=1"
