# The deleted file causes the duplicates, not the shutdown.
name: offset-file-deleted
duration: 120s
systems:
  rocketmq: {version: "4.5", slaves: 0, brokerGroups: 2}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 40, send: sync}], consumers: [{count: 2, process: 5ms}]}
faults:
  - {at: 40s, duration: 30s, action: stop, selector: broker-a-0}
  - {at: 60s, action: disk-corrupt, selector: broker-a-0, what: delete, path: "consumerOffset.json*"}
x-must:
  - {harm: duplicate, rule: harm.offsets-damaged, host: broker-a-0}
