# A busy topic fills the CommitLog, so cleaning takes every message of the quiet one. The power loss takes nothing.
name: consumed-log-cleaned
duration: 100s
streams:
  - {name: quiet, partitions: 1, producers: [{rate: [{from: 0s, rate: 5}, {from: 4s, rate: 0}]}], consumers: [{group: q}]}
  - {name: busy, partitions: 1, messageSize: 1KiB, producers: [{rate: 5}], consumers: [{group: b}]}
systems:
  rocketmq: {version: "4.9", slaves: 1, broker: {mappedFileSizeCommitLog: 65536, fileReservedTime: 0}}
faults:
  - {at: 6s, selector: broker-a-1, action: power-loss, duration: 1s}
  - {at: 60s, selector: brokers, mode: all, action: disk-full, fill: 78%}
x-must:
  - {metric: acked, value: 1..}
x-must-not:
  - {harm: discarded}
