# The paused node still reaches a majority.
name: paused-by-partial-partition
duration: 60s
systems: {rabbitmq: {version: "3.13", policy: {ha-mode: all, ha-sync-mode: automatic}, broker: {cluster_partition_handling: pause_minority, net_ticktime: 10}}}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 10, at: n2, stay: true}], consumers: [{at: n3}]}]
faults: [{at: 10s, duration: 40s, action: partition, between: [n1, n2]}]
x-must:
  - {side: write, rule: rabbitmq.pause-partial-partition}
x-must-not:
  - {rule: rabbitmq.pause-minority}
