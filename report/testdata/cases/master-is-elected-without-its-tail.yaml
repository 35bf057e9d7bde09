# The master is back before its heartbeat has expired, so it stays the controller's choice (DefaultElectPolicy.tryElect).
name: master-is-elected-without-its-tail
duration: 25s
drain: {quiet: 20s}
boot: {os: 1s}
systems:
  rocketmq: {version: "5.3", mode: controller, slaves: 2, broker: {allAckInSyncStateSet: true, minInSyncReplicas: 2}}
streams: [{name: t0, partitions: 1, producers: [{rate: 10}], consumers: [{start: drain}]}]
faults: [{at: 10s, duration: 1s, action: power-loss, selector: broker-a-0}]
x-race:   # it had not flushed its last messages
  - {harm: lost}
x-must:
  - {harm: lost, by: flushDiskType=ASYNC_FLUSH, host: broker-a-0, text: "The controller prefers the former master"}
x-must-not:
  - {harm: lost, blocker: unknown}
