# No request fails.
name: pop-consumer-pauses-between-requests
duration: 70s
systems:
  rocketmq: {version: "5.3", broker: {defaultMessageRequestMode: POP}}
streams: [{name: t0, partitions: 2, producers: [{rate: 10}], consumers: [{clientRebalance: false, pullInterval: 5000}]}]
x-must:
  - {side: read, rule: rocketmq.pull-interval, setting: consumer.pullInterval}
x-must-not:
  - {rule: rocketmq.pull-backoff}
