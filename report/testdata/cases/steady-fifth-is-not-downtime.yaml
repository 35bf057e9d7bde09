# A fifth of the sends gets through all the time, so writes never stop, although single queues go without a success for over a second.
name: steady-fifth-is-not-downtime
duration: 60s
systems:
  rocketmq: {version: "4.5", broker: {flushDiskType: SYNC_FLUSH}}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 10, send: sync}], consumers: [{count: 1}]}
  - {name: t1, partitions: 4, producers: [{rate: [{from: 0s, rate: 10}, {from: 20s, rate: 180}, {from: 40s, rate: 10}], send: sync, maxInFlight: 50}], consumers: [{count: 1}]}
hardware: hdd
x-must:
  - {side: write, rule: rocketmq.broker-busy}
  - {metric: writes_stopped, value: 0}
