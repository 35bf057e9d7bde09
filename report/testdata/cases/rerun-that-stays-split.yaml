# Without partition handling there is no second stall, but only because the cluster stays split.
name: rerun-that-stays-split
duration: 300s
systems:
  rabbitmq: {version: "3.7", broker: {cluster_partition_handling: pause_minority}, policy: {ha-mode: all, ha-sync-mode: automatic, ha-promote-on-failure: when-synced}}
streams: [{name: t0, partitions: 1, producers: [{rate: 30}], consumers: [{count: 1}]}]
faults: [{at: 20s, action: partition, selector: "n1", duration: 90s},{at: 115s, action: partition, selector: "n1", duration: 100s}]
x-reruns: true
x-must:
  - {side: write, rule: rabbitmq.silent-mirror, setting: broker.net_ticktime=60}
x-must-not:
  - {needs: broker.cluster_partition_handling}
