# Downtime does not span a period in which nothing is sent.
name: no-demand-between-two-outages
duration: 40s
seed: 4
systems:
  rocketmq: {version: "4.9", slaves: 0}
streams: [{name: orders, producers: [{rate: [{from: 0s, rate: 10}, {from: 8s, rate: 0}, {from: 30s, rate: 10}]}], consumers: [{count: 1, start: drain}]}]
faults: [{at: 5s, action: kill, selector: primary, duration: 5s}, {at: 28s, action: kill, selector: primary, duration: 4s}]
x-golden: true
x-must:
  - {side: write, kind: down, entry: stands, quiet: true, length: 2.5..3}
  - {side: write, kind: down, entry: resumed, from: 29..31, length: ..12}
x-must-not:
  - {blocker: unknown}
