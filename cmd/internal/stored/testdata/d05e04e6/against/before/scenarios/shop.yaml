name: shop
duration: 2s
maxOtherSeeds: 0
workload: {producerRate: 5}
systems: {kafka: {version: "4.1", producer: {acks: all}}}
cases:
  calm: {}
  hasty: {systems: {kafka: {producer: {acks: all}}}}
