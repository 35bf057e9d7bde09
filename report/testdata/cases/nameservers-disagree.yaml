# Queues have no owner because the consumers' routes differ.
name: nameservers-disagree
duration: 220s
workload: {partitionsPerTopic: 4, producersPerTopic: 2, producerRate: 40, consumersPerTopic: 4}
systems:
  rocketmq: {version: "4.9", brokerGroups: 2, slaves: 0}
faults:
  - {at: 10s, duration: 180s, action: partition, between: [broker-a-0, namesrv-1]}
x-must:
  - {side: read, rule: rocketmq.nameservers-disagree, host: [broker-a-0, namesrv-1]}
x-must-not:
  - {rule: rocketmq.member-unlisted}
