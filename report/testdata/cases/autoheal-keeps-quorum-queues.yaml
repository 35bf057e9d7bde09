# Autoheal replaces the metadata of the losing side. The members of a quorum queue keep their logs.
name: autoheal-keeps-quorum-queues
duration: 60s
workload: {partitionsPerTopic: 1, producerRate: 20}
systems:
  rabbitmq: {version: "3.13", queue: {x-queue-type: quorum}, broker: {cluster_partition_handling: autoheal, net_ticktime: 10}}
faults: [{at: 10s, duration: 25s, action: partition, selector: n1}]
x-must:
  - {event: failure, text: "which replaces the metadata there, but no messages"}
x-must-not:
  - {rule: rabbitmq.losing-side}
  - {harm: lost}
  - {harm: discarded}
