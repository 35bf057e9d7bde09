name: pause-minority-of-two
duration: 50s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 50, consumersPerTopic: 1}
systems:
  rabbitmq: {version: "3.12", nodes: 2, policy: {ha-mode: all, ha-sync-mode: automatic}, broker: {cluster_partition_handling: pause_minority}}
faults:
  - {at: 10s, action: kill, selector: primary, duration: 20s}
x-view: result
x-must:
  - {side: write, rule: rabbitmq.pause-minority, setting: broker.cluster_partition_handling=pause_minority}
  - {side: write, blocker: minority-paused, rule: rabbitmq.pause-minority, host: n2}
