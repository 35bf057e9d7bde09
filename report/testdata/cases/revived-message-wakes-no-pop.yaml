# The message comes back after the partition and the load have ended.
name: revived-message-wakes-no-pop
duration: 70s
systems:
  rocketmq: {version: "5.3", broker: {defaultMessageRequestMode: POP}}
streams: [{name: t0, partitions: 2, producers: [{rate: 10}], consumers: [{clientRebalance: false, count: 2}]}]
faults: [{at: 10s, duration: 40s, action: partition, between: [consumer-0, brokers]}]
x-must:
  - {side: read, rule: rocketmq.revived-await-pop}
x-must-not:
  - {blocker: unknown}
