# The master only freezes, so no broker changes its role.
name: popped-from-acting-master
duration: 100s
systems:
  rocketmq: {version: "5.3", mode: acting-master, brokerGroups: 2, broker: {defaultMessageRequestMode: POP}}
streams:
  - {name: ev, partitions: 4, producers: [{rate: 60, send: sync, maxInFlight: 4}], consumers: [{count: 2, clientRebalance: false, process: 5ms}]}
faults: [{at: 15s, duration: 35s, action: pause, selector: broker-a-0}]
x-must:
  - {harm: duplicate, rule: rocketmq.separate-pop-offsets, host: [broker-a-0, broker-a-1]}
x-must-not:
  - {blocker: unknown}
