# Here the CPU is the bottleneck.
name: slow-cpu-fills-the-send-queue
duration: 110s
systems:
  rocketmq: {version: "4.5", broker: {brokerRole: SYNC_MASTER}}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 150}], consumers: [{count: 3, process: 5ms}]}
faults:
  - {at: 15s, duration: 30s, action: cpu, factor: 800, selector: broker-a-0}
  - {at: 45s, duration: 5s, action: kill, selector: broker-a-0}
x-view: result
x-must:
  - {side: write, rule: common.short-of-cpu}
