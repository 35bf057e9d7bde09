# The flush is the bottleneck, however slow the CPU is.
name: slow-cpu-with-little-to-do
duration: 70s
systems: {rocketmq: {version: "4.6.1", slaves: 0, broker: {flushDiskType: SYNC_FLUSH}}}
streams: [{name: t, partitions: 4, producers: [{rate: [{from: 0s, rate: 20}, {from: 20s, rate: 200}, {from: 35s, rate: 20}]}], consumers: [{count: 1}]}]
faults: [{at: 25s, duration: 25s, action: cpu, factor: 5, selector: primary}]
hardware: hdd
x-view: result
x-must:
  - {side: write, rule: rocketmq.sends-one-by-one}
x-must-not:
  - {side: write, rule: common.short-of-cpu}
