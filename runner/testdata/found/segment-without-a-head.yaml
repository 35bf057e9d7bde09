# A power loss takes the head of an index segment of a classic queue, which is deleted at the start, with its messages.
name: segment-without-a-head
seed: 5
duration: 25s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 100B, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 0}
systems:
  rabbitmq: {version: "4.0", nodes: 5}
faults:
  - {name: dark, at: 23s, duration: 1s, action: power-loss, selector: n1+n2+n3+n4+n5}
x-found:
  rabbitmq: ["unsynced-page-cache allowed x-queue-version: 2", "stranded allowed x-queue-version: 2", "given up ShutdownSignalException"]
expect:
  all: [lost > 100, violations == 0]
