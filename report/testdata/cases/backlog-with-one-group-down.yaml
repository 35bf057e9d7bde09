# The capacity of an idle consumer does not shorten the lag.
name: backlog-with-one-group-down
duration: 420s
systems: {rocketmq: {version: "4.4.0", mode: classic, brokerGroups: 2, broker: {slaveReadEnable: true}}}
streams: [{name: t, partitions: 4, backlog: {messages: 3000}, producers: [{rate: 10, send: sync}], consumers: [{count: 2, process: 60ms}]}]
faults: [{at: 20s, action: stop, selector: primary, duration: 300s}]
x-must:
  - {side: read, rule: [backlog.initial, backlog.capacity], host: consumer-1, names: 17}
