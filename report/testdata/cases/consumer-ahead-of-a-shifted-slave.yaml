# The consumer has read a message that the slave never got. Its offset then points beyond a later message in the slave's queue.
name: consumer-ahead-of-a-shifted-slave
seed: 270103005
duration: 215s
boot: {os: 1s}
systems:
  rocketmq-async: {model: rocketmq, version: "5.5", slaves: 1, broker: {slaveReadEnable: true}, producer: {requireSendOK: true}}
streams: [{name: orders, partitions: 3, producers: [{count: 3, rate: 10}], consumers: [{count: 3}]}]
faults: [{name: dead, at: 3s..5s, duration: 170s, action: power-loss, crash: all, selector: primary}]
x-view: result
x-must:
  - {harm: skipped, by: ConsumeQueue.putMessagePositionInfo}
x-must-not:
  - {harm: skipped, blocker: unknown}
