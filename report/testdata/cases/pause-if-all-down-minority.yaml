# pause_if_all_down also stops a node.
name: pause-if-all-down-minority
duration: 60s
systems: {rabbitmq: {version: "3.13", broker: {cluster_partition_handling: pause_if_all_down, cluster_partition_handling.pause_if_all_down.nodes: "n3", net_ticktime: 20}, queue: {x-queue-type: quorum}}}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 10, at: n1}], consumers: [{at: n3}]}]
faults: [{at: 10s, duration: 40s, action: partition, groups: [[n1], [n2, n3]]}]
x-must:
  - {side: write, rule: rabbitmq.minority-not-paused-yet, host: n1, setting: broker.net_ticktime}
x-must-not:
  - {rule: rabbitmq.minority-keeps-running}
