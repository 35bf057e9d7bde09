# The group has no majority from the second crash until the follower has restarted. Controller mode avoids that only because one replica suffices.
name: dledger-two-down
duration: 130s
workload: {producerRate: 30}
systems:
  rocketmq: {version: "4.9", mode: dledger, slaves: 2}
faults:
  - {at: 10s, duration: 50s, action: kill, selector: replica}
  - {at: 30s, duration: 60s, action: kill, selector: primary}
x-view: report
x-fix: true
x-must:
  - {side: write, kind: down, from: 29..31, to: 60..95, rule: rocketmq.dledger-no-majority, needs: [fault-1, fault-2]}
  - {fix: write_downtime, setting: mode=controller}
  - {text: "It is less safe: it can acknowledge a message that only 1 replica has, instead of 2"}
x-must-not:
  - {harm: lost}
