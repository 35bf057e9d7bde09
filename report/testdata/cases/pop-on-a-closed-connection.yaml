# Nothing is reassigned when the broker restarts.
name: pop-on-a-closed-connection
duration: 120s
systems:
  rocketmq: {version: "5.0.0", slaves: 0, broker: {defaultMessageRequestMode: POP}}
streams: [{name: t, partitions: 4, producers: [{rate: 50, send: sync}], consumers: [{count: 2, clientRebalance: false, process: 10ms}]}]
operations: [{at: 30s, do: restart, order: [broker-a-0]}]
x-must:
  - {side: read, rule: rocketmq.pop-on-closed-connection}
x-must-not:
  - {rule: rocketmq.first-pop}
