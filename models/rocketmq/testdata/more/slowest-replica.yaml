# GroupTransferService counts the slaves that have reported a message's offset. One fast slave is enough for two replicas, and not for three.
name: slowest-replica
title: A SYNC_MASTER waits for as many slaves as inSyncReplicas requires
seed: 1
duration: 10s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 1KiB, producersPerTopic: 1, producerRate: 5, consumersPerTopic: 1}
systems:
  three: {model: rocketmq, version: "5.3", mode: acting-master, slaves: 2, broker: {brokerRole: SYNC_MASTER, inSyncReplicas: 3}}
  two: {like: three, broker: {brokerRole: SYNC_MASTER, inSyncReplicas: 2}}
faults:
  - {name: slow, at: 1s, duration: 9s, action: delay, between: [broker-a-0, broker-a-2], latency: 50ms}
expect:
  three: [p50 >= 50ms]
  two: [p50 < 10ms]
