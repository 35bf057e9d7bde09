# The slave has the delayed retries, but without enableRemoteEscape it does not deliver them.
name: retries-wait-for-the-master
duration: 70s
boot: {os: 5s}
systems:
  rocketmq: {version: "5.3", mode: acting-master, brokerGroups: 2, broker: {slaveReadEnable: true}}
streams:
  - {name: t, partitions: 2, producers: [{rate: 20}], consumers: [{fail: 10%}]}
faults:
  - {at: 15s, duration: 40s, action: power-loss, selector: broker-a-0}
x-must:
  - {side: read, rule: rocketmq.retries-need-master, setting: broker.enableRemoteEscape}
x-must-not:
  - {rule: rocketmq.not-replicated}
