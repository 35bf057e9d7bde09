name: pop-backlog-beside-a-paused-member
duration: 15s
systems:
  rocketmq: {version: "5.3", broker: {defaultMessageRequestMode: POP}}
streams:
  - {name: t, producers: [{rate: 30}], consumers: [{count: 2, clientRebalance: false, popInvisibleTime: 30000, process: 60ms}]}
faults:
  - {at: 2s, action: client-crash, selector: consumer-0}
x-view: result
x-must:
  - {side: read, blocker: slow-consumer}
