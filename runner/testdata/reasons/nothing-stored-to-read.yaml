name: nothing-stored-to-read
duration: 40s
boot: {os: 5s}
systems:
  rocketmq: {version: "5.5", brokerGroups: 2, broker: {flushDiskType: SYNC_FLUSH}}
streams:
  - {name: t, partitions: 1, producers: [{rate: 10, send: oneway}], consumers: [{count: 1}]}
faults:
  - {at: 12s, action: power-loss, selector: master(b), duration: 8s}
x-reasons:
  - "there is nothing to read, because the messages that are sent without waiting for a response are not stored"
