# The status comes when the broker gives the flush up.
name: failed-flush-is-no-timeout
duration: 100s
systems:
  rocketmq: {version: "5.5", mode: controller, broker: {flushDiskType: SYNC_FLUSH, allAckInSyncStateSet: true}, producer: {sendMsgTimeout: 10000}}
streams:
  - {name: orders, partitions: 4, producers: [{rate: 100, send: sync, maxInFlight: 8}], consumers: [{count: 1}]}
faults:
  - {at: 15s, action: disk-error, selector: primary, ops: [sync], duration: 20s}
  - {at: 50s, action: kill, selector: primary, duration: 15s}
x-must:
  - {harm: weak, status: FLUSH_DISK_TIMEOUT, rule: common.disk-errors}
  - {event: harm, text: "also the status of a flush that fails"}
x-must-not:
  - {names: syncFlushTimeout}
