# Every thread is still in a send that began before the route was renewed.
name: sends-outlive-the-old-route
duration: 60s
systems:
  rocketmq: {version: "5.3", mode: acting-master, brokerGroups: 2, broker: {slaveReadEnable: true}}
streams:
  - {name: t, partitions: 2, producers: [{rate: 50, send: sync, maxInFlight: 8, sendLatencyFaultEnable: true}], consumers: [{count: 2}]}
faults:
  - {at: 25s, duration: 30s, action: power-loss, selector: broker-a-0}
x-race:
  - {side: write, rule: rocketmq.earlier-sends}
x-must:
  - {side: write, rule: rocketmq.earlier-sends}
x-must-not:
  - {blocker: unknown}
x-verbose:
  - {side: write, rule: rocketmq.earlier-sends, host: broker-a-0}
