# The new master never had these messages.
name: requeued-by-isolated-master
duration: 120s
systems:
  rabbitmq: {version: "3.8", nodes: 5, broker: {net_ticktime: 10, cluster_partition_handling: pause_minority}, policy: {ha-mode: exactly, ha-params: 2, ha-promote-on-failure: when-synced}}
streams: [{name: t0, partitions: 1, producers: [{rate: 40, count: 2}], consumers: [{count: 2}]}]
faults: [{at: 10s, duration: 25s, action: partition, selector: n1}, {at: 39s, duration: 30s, action: partition, selector: n1}, ]
x-must:
  - {harm: reordered, by: redelivery, rule: harm.not-guaranteed}
x-must-not:
  - {harm: reordered, rule: rabbitmq.promoted}
