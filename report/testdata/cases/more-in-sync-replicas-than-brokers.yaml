# Every broker is healthy.
name: more-in-sync-replicas-than-brokers
duration: 20s
systems:
  rocketmq: {version: "5.3", broker: {brokerRole: SYNC_MASTER, inSyncReplicas: 3}}
streams: [{name: t0, partitions: 2, producers: [{rate: 10}], consumers: [{}]}]
x-must:
  - {side: write, rule: [rocketmq.sync-slaves, rocketmq.too-few-brokers], setting: broker.inSyncReplicas, names: [2, 2]}
