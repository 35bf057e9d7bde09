# One-way sends to a master without power are a loss, and no read downtime as well.
name: unstored-messages-do-not-wait
duration: 80s
seed: 19
systems:
  rocketmq: {version: "5.5", brokerGroups: 2}
streams: [{name: logs, partitions: 2, producers: [{rate: 100, send: oneway}], consumers: [{count: 1}]}]
faults: [{at: 20s, action: power-loss, selector: master(b), duration: 15s}]
x-must:
  - {harm: lost, rule: rocketmq.broker-still-listed}
x-must-not:
  - {side: read, kind: down, from: ..35}
  - {names: slaveReadEnable}
