# Causes that differ in two servers cannot be told by replacing one name.
name: stale-routes-to-three-masters
duration: 130s
systems:
  rocketmq: {version: "5.1.4", mode: dledger}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 20, send: sync}], consumers: [{count: 2}]}
faults:
  - {at: 20s, duration: 5s, every: 35s, times: 3, action: kill, selector: primary}
x-says:
  - "other servers had these roles"
