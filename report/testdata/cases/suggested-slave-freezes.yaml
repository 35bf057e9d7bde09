# The route is current, so a poll changes nothing.
name: suggested-slave-freezes
duration: 120s
systems:
  rocketmq: {version: "5.3", mode: classic, broker: {slaveReadEnable: true, accessMessageInMemoryMaxRatio: 0}}
streams: [{name: t0, partitions: 4, backlog: {messages: 6000}, producers: [{rate: 50}], consumers: [{process: 8ms}]}]
faults: [{at: 10s, duration: 70s, action: pause, selector: broker-a-1}]
x-must:
  - {side: read, rule: rocketmq.suggested-slave, setting: broker.slaveReadEnable}
x-must-not:
  - {side: read, rule: rocketmq.route-lacks-master}
  - {side: read, rule: rocketmq.route-to-failed-broker}
  - {side: read, rule: rocketmq.route-to-former-master}
