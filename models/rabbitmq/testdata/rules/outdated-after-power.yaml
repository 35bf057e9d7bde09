# Source: the manual, "Clustering", on restarts, and "Partitions"
name: outdated-after-power
title: A node that had paused in a minority loses power, and is the first to start after all others have too
duration: 31s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 100B, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 0}
systems:
  rabbitmq: {version: "3.11", nodes: 3, broker: {cluster_partition_handling: pause_minority, net_ticktime: 10}, policy: {ha-mode: all}}
  pings-first: {like: rabbitmq, version: "3.12"}   # n3 waits for the silent n2, and is connected to n1 again before it pauses
faults:
  - {name: silent, at: 10s, duration: 1s, action: power-loss, selector: n2}
  - {name: minority, at: 18s, duration: 1s, action: partition, selector: n3, style: reset}
  - {name: paused, at: 21s, duration: 1s, action: power-loss, selector: n3}
  - {name: last, at: 30s, duration: 1s, action: power-loss, selector: n1}
expect:
  rabbitmq: [lost > 0, lost == lost.outdated-node-first]
  pings-first: [violations == 0, lost == lost.discarded-after-partition]
