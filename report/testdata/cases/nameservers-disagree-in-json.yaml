name: nameservers-disagree
duration: 170s
systems: {rocketmq: {version: "4.9", brokerGroups: 2, slaves: 0}}
workload: {partitionsPerTopic: 2, producerRate: 4, consumersPerTopic: 2}
faults: [{at: 2s, duration: 165s, action: partition, between: [broker-b-0, namesrv-2]}]
x-view: result
x-must:
  - {harm: duplicate, rule: rocketmq.self-assigned}
