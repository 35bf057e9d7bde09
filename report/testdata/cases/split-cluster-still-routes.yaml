# A split cluster still reaches an unreplicated queue.
name: split-cluster-still-routes
duration: 60s
systems: {rabbitmq: {version: "3.13", broker: {net_ticktime: 10}}}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 10, at: n2}], consumers: [{at: n3}]}]
faults: [{at: 5s, duration: 15s, action: partition, groups: [[n1], [n2, n3]]}, {at: 35s, duration: 15s, action: disk-stall, selector: n1}]
x-must:
  - {side: write, rule: common.disk-stalled, host: n1}
