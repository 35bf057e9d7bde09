name: saturated-zone-link
duration: 10s
zones: [a, b]
network: {betweenZones: {bandwidth: 50kB}}
streams:
  - producers: [{rate: 100, at: n1, zone: b}]
systems:
  rabbitmq: {version: "4.2", nodes: 1}
expect: {rabbitmq: [cross_zone_bytes > 500kB]}
x-view: result
x-must:
  - {side: write, rule: common.zone-link-saturated}
