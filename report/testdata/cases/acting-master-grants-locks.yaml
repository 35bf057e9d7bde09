# The consumer only has to find the acting master.
name: acting-master-grants-locks
duration: 90s
systems:
  rocketmq: {version: "5.3", mode: acting-master, broker: {slaveReadEnable: true}}
streams: [{name: t0, partitions: 2, producers: [{rate: 10}], consumers: [{orderly: true, process: 300ms}]}]
faults: [{at: 25s, duration: 60s, action: power-loss, selector: broker-a-0}]
x-race:   # the lock expires before the consumer polls the route
  - {side: read, kind: down}
x-must:
  - {side: read, rule: rocketmq.route-to-failed-broker, setting: consumer.pollNameServerInterval}
x-must-not:
  - {rule: rocketmq.lock-needs-master}
