# The old master acknowledges alone until the clients refresh their routes. The new one assigns the same offsets again, which the group skips.
name: isolated-master
duration: 100s
workload: {producerRate: 50}
systems:
  rocketmq: {version: "5.3", mode: controller, slaves: 2}
faults:
  - {at: 15s, duration: 40s, action: partition, selector: primary}
x-view: report
x-fix: true
x-must:
  - {text: "Reads are down: the messages that are due are lost or skipped"}
  - {harm: discarded, rule: rocketmq.master-demoted}
  - {harm: skipped}
  - {fix: skipped, setting: broker.allAckInSyncStateSet=true, after: 0}
x-must-not:
  - {side: write, kind: down}
