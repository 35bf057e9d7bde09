name: free-rocketmq
title: {en: A RocketMQ cluster, zh: 一个 RocketMQ 集群}
duration: 60s
workload: {producerRate: 200, producersPerTopic: 2, consumersPerTopic: 1}
systems:
  rocketmq:
    version: "4.9"
    mode: classic
    brokerGroups: 1
    slaves: 1
    broker: {brokerRole: SYNC_MASTER, flushDiskType: ASYNC_FLUSH}
