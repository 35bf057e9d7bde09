name: timeout-ends-the-partition
duration: 140s
systems:
  rocketmq: {version: "4.9"}
streams:
  - {name: t, partitions: 2, producers: [{rate: 2}], consumers: [{count: 2}]}
faults:
  - {at: 5s, action: partition, between: [consumer-1, brokers], duration: 134s}
x-reasons:
  - "separates consumer-1 from broker-a-0 = [0] this lasted until the idle connection of consumer-1 timed out"
