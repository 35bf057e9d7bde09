# The controller forgets the brokers' ids. The master keeps its own across a restart, and can never register with it.
name: rocketmq-only-controller-wiped
duration: 25s
boot: {os: 1s}
drain: {limit: 60s}
systems:
  rocketmq: {version: "5.3", mode: controller, brokerGroups: 1, nameservers: 1, controllers: 1, slaves: 1, boot: 1s}
workload: {producerRate: 1}
faults:
  - {at: 2s, duration: 500ms, action: wipe, selector: controller-1}
  - {at: 13s, duration: 1s, action: kill, selector: broker-a-0}
expect:
  all: [violations == 0]
