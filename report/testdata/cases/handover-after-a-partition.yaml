# A stalled connection that the group does not need is not why a handover takes time.
name: handover-after-a-partition
duration: 100s
workload: {partitionsPerTopic: 6, producerRate: 120, consumersPerTopic: 3}
systems:
  kafka: {version: "4.1", topic: {min.insync.replicas: 2}, consumer: {group.protocol: consumer}}
faults:
  - {at: 15s, duration: 60s, action: partition, between: [consumers, group-coordinator(g)]}
x-must:
  - {side: read, kind: down, rule: common.network-partition}
x-verbose:
  - {side: read, kind: down, rule: kafka.assignment-heartbeat, from: 75.., length: ..6}
