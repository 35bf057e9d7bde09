# The run ends before the NameServers send readers to the slave, which lacks all that was written while it was down.
name: consumed-log-outlived-by-a-stale-slave
duration: 30s
streams: [{name: o, partitions: 1, producers: [{rate: [{from: 0s, rate: 5}, {from: 10s, rate: 0}]}], consumers: [{count: 1}]}]
systems:
  rocketmq: {version: "4.9", slaves: 1, broker: {flushDiskType: SYNC_FLUSH}}
faults:
  - {at: 4s, duration: 15s, selector: broker-a-1, action: kill}
  - {at: 12s, selector: broker-a-0, action: power-loss, permanent: true}
x-must:
  - {harm: discarded, count: 29..31, rule: harm.keepers-down, host: broker-a-0}
x-must-not:
  - {rule: harm.tail-unflushed}
