# The loss comes from the split, not from the promotion.
name: restarted-side-loses-its-queue
duration: 130s
systems:
  rabbitmq: {version: "3.3", broker: {net_ticktime: 10}, policy: {ha-mode: all, ha-sync-mode: automatic}}
streams:
  - {name: orders, partitions: 1, producers: [{rate: 50, at: n3}], consumers: [{at: n1, prefetch: 50}], home: n1}
faults:
  - {at: 15s, action: partition, selector: n3, duration: 25s}
operations:
  - {at: 80s, do: restart, order: [n3], wait: ready}
x-must:
  - {harm: lost, rule: harm.not-guaranteed, setting: broker.cluster_partition_handling=ignore}
x-must-not:
  - {names: ha-promote-on-failure}
