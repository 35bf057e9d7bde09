# No link is saturated, and a larger buffer.memory changes nothing.
name: slow-links
duration: 25s
network: {bandwidth: 100Mbit}
streams:
  - name: clicks
    partitions: 3
    messageSize: 10KiB
    producers: [{rate: [{from: 0s, rate: 300}, {from: 4s, rate: 1500}, {from: 12s, rate: 300}]}]
    consumers: [{}]
systems:
  kafka: {version: "4.1"}
x-fix: true
x-view: report
x-golden: true
x-must:
  - {side: write, rule: common.busy-links, names: 100}
  - {text: "using links of 1 Gbit/s instead of"}
x-must-not:
  - {blocker: unknown}
  - {rule: kafka.buffer-full}
