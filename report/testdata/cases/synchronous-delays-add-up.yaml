# A short round trip becomes a long wait in a synchronous producer.
name: synchronous-delays-add-up
duration: 25s
systems:
  rocketmq: {version: "5.3", mode: classic, broker: {brokerRole: SYNC_MASTER, inSyncReplicas: 2}}
streams:
  - {name: orders, partitions: 2, producers: [{rate: 40, send: sync}], consumers: [{count: 1}]}
faults:
  - {at: 15s, duration: 6s, action: delay, between: [broker-a-0, broker-a-1], latency: 150ms}
x-must:
  - {side: write, kind: degraded, rule: [rocketmq.sync-slave, common.latency]}
  - {event: impaired, text: "the delays add up"}
