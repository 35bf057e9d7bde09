# The master had flushed these messages, so its page cache is not the cause.
name: flushed-but-not-replicated
duration: 60s
systems:
  rocketmq: {version: "5.3", mode: controller, broker: {flushDiskType: SYNC_FLUSH}}
streams: [{name: t0, partitions: 3, producers: [{rate: 20}], consumers: [{count: 1}]}]
faults: [{at: 10s, duration: 10s, action: partition, between: [broker-a-0, broker-a-1]}, {at: 15s, duration: 10s, action: power-loss, selector: primary}]
x-must:
  - {harm: discarded, rule: [rocketmq.lagging-slave-promoted, harm.because, harm.separated], host: broker-a-1}
