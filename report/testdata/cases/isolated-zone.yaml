name: isolated-zone
duration: 20s
zones: [a, b]
streams:
  - producers: [{rate: 5, zone: b}, {rate: 5, zone: a}]
systems:
  rocketmq: {version: "4.9"}
faults:
  - {at: 5s, duration: 8s, action: partition, selector: zone(a)}
expect: {rocketmq: [write_outage of producer-0 > 7s, write_outage of producer-1 == 0s]}
x-view: result
x-must:
  - {side: write, rule: common.network-partition}
