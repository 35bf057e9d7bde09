# The log grows while the slave copies its backlog.
name: slave-on-a-slow-link
duration: 120s
systems:
  rocketmq: {version: "4.9", mode: classic, broker: {brokerRole: SYNC_MASTER}}
streams: [{name: t0, partitions: 4, producers: [{rate: 60, }], consumers: [{count: 1}]}]
faults: [{at: 15s, duration: 25s, action: stop, selector: replica, },{at: 30s, duration: 60s, action: bandwidth, between: [broker-a-0, broker-a-1], rate: 1Mbit},]
x-must:
  - {side: write, kind: degraded, rule: common.bandwidth-limit}
  - {text: "the bandwidth limit is lifted; broker-a-1 catches up"}
