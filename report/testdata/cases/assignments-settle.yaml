# The members of a group take several rebalances to agree after a restart.
name: assignments-settle
duration: 130s
systems:
  rocketmq: {version: "5.2", brokerGroups: 2}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 60, send: sync, maxInFlight: 4}], consumers: [{count: 2, process: 15ms}, {count: 2, start: 40s, process: 15ms}]}
faults:
  - {at: 20s, duration: 35s, action: kill, selector: broker-a-0}
x-says:
  - "the assignment then changes several times until 93.3 s"
x-never:
  - "65.7 s rebalance"
