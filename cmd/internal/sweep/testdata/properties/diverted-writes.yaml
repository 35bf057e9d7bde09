name: diverted-writes
duration: 50s
streams: [{name: pay, partitions: 3, producers: [{count: 1, rate: 30, keys: 50}], consumers: [{count: 2, process: 5ms}]}]
systems:
  rocketmq: {version: "4.9", brokerGroups: 2, broker: {brokerRole: SYNC_MASTER, flushDiskType: SYNC_FLUSH}, producer: {pollNameServerInterval: 5000}}
faults: [{at: 10s, duration: 20s, action: kill, selector: primary}]
