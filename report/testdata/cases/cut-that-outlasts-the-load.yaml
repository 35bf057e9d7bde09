# The network is whole again long before the load ends, but the consumer's request is lost, and nobody sends it again so soon.
name: cut-that-outlasts-the-load
duration: 35s
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 1, producerRate: 50, consumersPerTopic: 1}
systems:
  kafka: {version: "3.9", coordination: kraft}
faults: [{at: 10s, action: partition, groups: [[consumer-0], [broker-1]], duration: 15s}]
x-view: result
x-must:
  - {side: read, rule: common.tcp-backoff, host: [consumer-0, broker-1]}
