# A slow consumer has pulled beyond the log of the new master.
name: offset-reset-drops-pulled-messages
duration: 100s
systems:
  rocketmq: {version: "5.3", mode: controller}
streams: [{name: q, partitions: 4, producers: [{rate: [{from: 0s, rate: 50}, {from: 20s, rate: 200}, {from: 50s, rate: 50}]}], consumers: [{count: 1, process: 150ms}]}]
faults: [{at: 25s, duration: 40s, action: partition, selector: primary}]
x-view: result
x-must:
  - {harm: skipped, by: "#8539", rule: harm.known-defect}
