# A partition keeps a popped message from its consumer.
name: popped-by-a-cut-off-consumer
duration: 110s
systems:
  rocketmq: {version: "5.5", broker: {defaultMessageRequestMode: POP, flushDiskType: SYNC_FLUSH}, consumer: {clientRebalance: false, popInvisibleTime: 20000}}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 60, send: sync, maxInFlight: 4}], consumers: [{count: 2, process: 10ms}]}
faults:
  - {at: 15s, duration: 30s, action: partition, between: [consumer-0, brokers]}
  - {at: 60s, duration: 12s, action: disk-stall, selector: primary}
x-must:
  - {side: read, rule: rocketmq.popped-by-failed-consumer, setting: consumer.popInvisibleTime}
x-must-not:
  - {blocker: unknown}
