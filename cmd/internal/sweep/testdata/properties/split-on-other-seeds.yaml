# The network partition heals at the end of the load, so it outlasts net_ticktime only on some seeds, and not on the first.
name: split-on-other-seeds
seed: 3
duration: 20s
workload: {producerRate: 12, producersPerTopic: 3, consumersPerTopic: 3}
systems:
  rabbitmq: {version: "3.9", nodes: 3, policy: {ha-mode: all}, broker: {net_ticktime: 8}}
faults:
  - {at: 2s..19s, action: partition, selector: n3}
