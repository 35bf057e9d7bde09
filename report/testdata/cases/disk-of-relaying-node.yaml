# A node that only relays messages needs no disk.
name: disk-of-relaying-node
duration: 60s
systems: {rabbitmq: {version: "3.13"}}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 10, at: n2}], consumers: [{at: n3}]}]
faults: [{at: 5s, duration: 40s, action: disk-stall, selector: n2}, {at: 10s, duration: 20s, action: delay, between: [n1, n2], latency: 900ms}]
x-must:
  - {side: write, rule: common.latency}
x-must-not:
  - {blocker: disk-slow}
