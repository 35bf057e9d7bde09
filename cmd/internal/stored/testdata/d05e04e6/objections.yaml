# The cases have the keys that are new in 0.6.0, and objections that no metric shows.
name: shop
duration: 20s
maxOtherSeeds: 1
streams: [{name: orders, producers: [{rate: 5}], consumers: [{}]}]
systems:
  kafka: {version: "4.1"}
  rocketmq: {version: "4.9", broker: {flushDiskType: SYNC_FLUSH}}
  rabbitmq: {version: "3.12", nodes: 3, broker: {net_ticktime: 4, cluster_partition_handling: ignore}}
cases:
  disk:
    label: {en: failing disk, zh: 磁盘故障}
    only: [kafka, rocketmq]
    faults:
      - {at: 2s, duration: 3s, action: disk-full, free: 0B, selector: primary, models: [kafka]}
      - {at: 2s, duration: 3s, action: disk-error, ops: [sync], error: EIO, selector: primary, models: [rocketmq]}
  split:
    only: [rabbitmq]
    models: {rabbitmq: {policy: {ha-mode: all}}}
    faults: [{at: 2s, duration: 10s, action: partition, selector: n1}]
  calm: {onRequest: true, only: [kafka]}
