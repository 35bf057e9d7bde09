name: timeout-ends-the-partition
duration: 140s
systems:
  rocketmq: {version: "4.9"}
streams:
  - {name: t, partitions: 2, producers: [{rate: 2}], consumers: [{count: 2}]}
faults:
  - {at: 5s, action: partition, between: [consumer-1, brokers], duration: 134s}
x-view: result
x-race:
  - {side: read, until: "the idle connection"}
x-must:
  - {side: read, rule: common.network-partition, host: [consumer-1, broker-a-0]}
  - {side: read, until: "the idle connection of consumer-1 timed out"}
