# One rule, two causes: acknowledgements are weak while the slave is down, and writes stop only once it is back.
name: slave-returns-and-stops-writes
duration: 60s
systems:
  rocketmq: {version: "4.9", mode: classic, slaves: 1, broker: {brokerRole: SYNC_MASTER}}
streams:
  - {name: orders, partitions: 4, producers: [{rate: 60}], consumers: [{count: 2}]}
faults:
  - {at: 15s, duration: 25s, action: kill, selector: replica}
x-view: report
x-must:
  - {text: "is not replicating yet"}
  - {harm: weak, text: "is down, and a slave must confirm"}
