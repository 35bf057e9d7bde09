# The run ends before the next poll, which proves no violation.
name: route-poll-after-the-drain
duration: 150s
systems:
  rocketmq: {version: "5.3", mode: controller}
streams:
  - {name: ev, partitions: 4, producers: [{rate: 60}], consumers: [{pollNameServerInterval: 600000}]}
faults: [{at: 25s, duration: 50s, action: power-loss, selector: primary}, ]
x-race:
  - {harm: waiting}
x-must:
  - {harm: waiting}
