# A node that has missed a promotion in a partial partition orders the next transaction. The dead master must not come back.
name: rabbitmq-orderer-missed-a-promotion
seed: 700138
duration: 35s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 1}
systems:
  rabbitmq:
    version: "3.12"
    nodes: 3
    broker: {cluster_partition_handling: pause_minority, net_ticktime: 10}
    policy: {ha-mode: exactly, ha-params: 2, ha-promote-on-failure: when-synced}
faults:
  - {name: f1, at: 14s, duration: 1s, action: reset, selector: n1, optional: true}
  - {name: f2, at: 27s, duration: 8s, action: partition, between: [n2, n1], optional: true}
  - {name: f3, at: 30s, duration: 1s, action: reset, selector: primary, optional: true}
