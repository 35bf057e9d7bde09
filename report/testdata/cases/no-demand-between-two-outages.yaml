# Downtime does not span a period in which nothing is sent.
name: no-demand-between-two-outages
duration: 40s
seed: 4
systems:
  rocketmq: {version: "4.9", slaves: 0}
streams: [{name: orders, producers: [{rate: [{from: 0s, rate: 10}, {from: 8s, rate: 0}, {from: 30s, rate: 10}]}], consumers: [{count: 1, start: drain}]}]
faults: [{at: 5s, action: kill, selector: primary, duration: 5s}, {at: 28s, action: kill, selector: primary, duration: 4s}]
x-says:
  - "writes stop for at least 2.9 s; after that, no message is due until 30.1 s"
  - "writes resume after 5.0 s"
x-never:
  - "cannot tell"
