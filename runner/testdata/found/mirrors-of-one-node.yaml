# ha-mode=all on a cluster of one node is one copy.
name: mirrors-of-one-node
seed: 2
duration: 10s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 50, consumersPerTopic: 0}
systems:
  mirrored: {model: rabbitmq, version: "3.12", nodes: 1, policy: {ha-mode: all}}
  plain: {model: rabbitmq, version: "3.12", nodes: 1}
  quorum: {model: rabbitmq, version: "4.2", nodes: 1, queue: {x-queue-type: quorum}}
  stream: {model: rabbitmq, version: "4.2", nodes: 1, queue: {x-queue-type: stream}}
faults: [{at: 5s, action: wipe, selector: primary, permanent: true}]
x-found:
  mirrored: [disk-lost allowed no mirror left, &closed given up ShutdownSignalException]
  plain: ["disk-lost allowed an unreplicated classic queue", *closed]
  quorum: ["disk-lost allowed x-queue-type: quorum", *closed]
  stream: ["disk-lost allowed x-queue-type: stream", *closed]
expect:
  all: [lost > 100, violations == 0]
