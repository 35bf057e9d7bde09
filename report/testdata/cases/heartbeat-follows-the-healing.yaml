# The end of the partition ends the wait.
name: heartbeat-follows-the-healing
duration: 200s
systems:
  rocketmq: {version: "4.8.0", mode: classic, brokerGroups: 2, slaves: 0}
streams:
  - {name: t, partitions: 4, producers: [{rate: 40, send: sync}], consumers: [{count: 4}]}
faults: [{at: 20s, action: stop, selector: broker-a-0, duration: 20s},{at: 25s, action: partition, between: [consumers, broker-a-0], duration: 100s}]
x-must:
  - {side: read, rule: rocketmq.member-list-unavailable, setting: consumer.rebalanceWaitInterval}
x-must-not:
  - {until: "until the next heartbeat"}
