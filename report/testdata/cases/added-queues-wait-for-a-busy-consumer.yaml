# A queue that waits for a busy consumer lags, although another consumer takes it over.
name: added-queues-wait-for-a-busy-consumer
duration: 100s
systems:
  rocketmq: {version: "5.3"}
streams: [{name: t, partitions: 4, producers: [{rate: 30, send: sync}], consumers: [{count: 2, process: 50ms}]}]
operations: [{at: 15s, do: add-partitions, topic: t, partitions: 8}]
faults: [{at: 25s, duration: 20s, action: client-crash, selector: consumer-1}]
x-must:
  - {side: read, rule: backlog.capacity, names: 20}
x-must-not:
  - {kind: down}
