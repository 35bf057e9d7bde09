# The new owner of a queue asks for its lock too early.
name: lock-refused
duration: 90s
systems: {rocketmq: {version: "4.8.0", broker: {transientStorePoolEnable: true}}}
streams: [{name: t, partitions: 4, producers: [{rate: 200}], consumers: [{count: 2, orderly: true}]}]
faults: [{at: 20s..22s, duration: 5s, action: kill, selector: primary}]
x-view: result
x-race:
  - {side: read, rule: rocketmq.lock-refused}
x-must:
  - {side: read, rule: rocketmq.lock-refused, setting: consumer.rebalanceWaitInterval}
