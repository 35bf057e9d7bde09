# There is lag despite spare capacity.
name: busy-consumer-pops
duration: 60s
systems:
  rocketmq: {version: "5.3", broker: {defaultMessageRequestMode: POP}}
streams: [{name: q, partitions: 2, producers: [{rate: 0.1, }], consumers: [{count: 2, clientRebalance: false, popInvisibleTime: 10000, maxReconsumeTimes: 0, process: 12s}]}]
x-race:
  - {side: read, rule: backlog.capacity}
x-must:
  - {side: read, rule: backlog.capacity, host: consumer-0, names: 0.083}
