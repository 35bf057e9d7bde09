# One consumer happens to poll its route just before the slave's check ends the stall of all queues.
name: paths-that-disagree
duration: 56s
systems:
  rocketmq: {version: "4.9", mode: dledger}
streams:
  - {name: t, partitions: 4, producers: [{count: 2, rate: 50, send: sync}], consumers: [{count: 2}]}
faults:
  - {at: 20s, duration: 9s, action: pause, selector: primary}
x-must:
  - {side: read, rule: rocketmq.slave-polling}
x-must-not:
  - {side: read, rule: wait.critical-path}
