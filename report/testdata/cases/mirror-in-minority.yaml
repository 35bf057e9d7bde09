# The master is healthy, and the client's node is cut off.
name: mirror-in-minority
duration: 60s
systems:
  rabbitmq: {version: "3.11", policy: {ha-mode: all, ha-sync-mode: automatic}, broker: {cluster_partition_handling: pause_minority, net_ticktime: 10}}
  pings-first: {like: rabbitmq, version: "3.13"}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 10, at: n3}], consumers: [{at: n3}]}]
faults: [{at: 10s, duration: 30s, action: partition, groups: [[n3], [n1, n2]]}]
x-must:
  - {side: write, rule: rabbitmq.minority-not-paused-yet, host: n3, setting: broker.net_ticktime}
  - {system: pings-first, side: write, rule: rabbitmq.held-confirms, host: n3, for: 7..15}   # one or two pings of 7 s
x-must-not:
  - {rule: rabbitmq.master-net-tick}
