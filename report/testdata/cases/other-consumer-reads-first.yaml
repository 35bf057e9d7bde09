# The sampler expects consumer-0 to take the returned broker's queues, but the poll of consumer-1 ends the downtime.
name: other-consumer-reads-first
duration: 90s
workload: {partitionsPerTopic: 4, producerRate: 20, producersPerTopic: 2, consumersPerTopic: 2}
systems:
  rocketmq: {version: "4.9", brokerGroups: 2, slaves: 0}
operations:
  - {at: 15s, do: stop, order: [broker-a-0]}
  - {at: 50s, do: start, order: [broker-a-0]}
x-race:   # most of the downtime passes before the poll of consumer-1
  - {side: read, rule: wait.critical-path, names: consumer-1, for: 10..}
x-must:
  - {side: read, kind: down, rule: wait.critical-path, names: consumer-1}
x-must-not:
  - {rule: rocketmq.route-lacks-master, host: consumer-0}
