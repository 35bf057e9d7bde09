name: unflushed-beside-a-slow-slave
duration: 70s
workload: {producerRate: 10}
systems:
  rocketmq: {version: "4.9", brokerGroups: 2, slaves: 1}
faults:
  - {at: 10s, duration: 20s, action: delay, selector: replica, latency: 500ms}
  - {at: 20s, duration: 25s, action: power-loss, selector: primary}
