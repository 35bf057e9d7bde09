# An acting master forwards retries that the master delivers too.
name: retries-escape
duration: 140s
systems:
  rocketmq: {version: "5.1.4", mode: acting-master, brokerGroups: 2, broker: {enableRemoteEscape: true}}
streams: [{name: orders, partitions: 4, producers: [{rate: 50, send: sync, maxInFlight: 4}], consumers: [{count: 2, fail: 5%}]}]
faults: [{at: 25s, duration: 60s, action: power-loss, selector: master(a)}]
x-view: result
x-must:
  - {harm: duplicate, rule: rocketmq.retry-forwarded, setting: broker.enableRemoteEscape}
x-must-not:
  - {blocker: unknown}
