# The burst after a freeze is no overload.
name: weak-acks-as-a-slave-unfreezes
duration: 90s
systems:
  rocketmq: {version: "4.5.2", mode: classic, broker: {brokerRole: SYNC_MASTER, sendMessageThreadPoolNums: 64, useReentrantLockWhenPutMessage: true}}
streams: [{name: t, partitions: 4, producers: [{count: 4, rate: 100}], consumers: [{}]}]
faults: [{at: 15s, action: pause, selector: replica, duration: 6s, every: 25s, times: 3}]
x-must:
  - {harm: weak, rule: rocketmq.early-timeout}
x-must-not:
  - {rule: common.overloaded}
  - {rule: rocketmq.append-overload}
  - {rule: rocketmq.sends-one-by-one}
  - {rule: rocketmq.sends-queue-up}
