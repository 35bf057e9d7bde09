# With cluster_partition_handling=ignore, the sides stay apart although no message is harmed.
name: ends-split
duration: 30s
workload: {producerRate: 12, producersPerTopic: 3, consumersPerTopic: 3}
systems:
  rabbitmq: {version: "3.9", nodes: 3, policy: {ha-mode: all}, broker: {net_ticktime: 8}}
faults:
  - {at: 5s, duration: 20s, action: partition, selector: n3}
