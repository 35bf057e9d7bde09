name: sync-state-set-without-controller
duration: 30s
systems:
  rocketmq: {version: "5.3", mode: controller, broker: {allAckInSyncStateSet: true}}
streams:
  - {name: t, producers: [{rate: 5}], consumers: [{count: 1}]}
faults:
  - {at: 2s, action: kill, selector: controller-1+controller-2, mode: all, duration: 25s}
  - {at: 8s, action: kill, selector: replica, duration: 20s}
x-view: result
x-must:
  - {side: write, rule: [rocketmq.removal-needs-controller, common.server-down], host: broker-a-1}
  - {side: read, rule: [rocketmq.removal-needs-controller, common.server-down], host: broker-a-1}
