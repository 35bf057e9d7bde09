# Capacity is not shared between partitions.
name: hot-partition-after-burst
duration: 80s
systems:
  kafka: {version: "4.2", topic: {replication.factor: 3, min.insync.replicas: 2}}
streams:
  - {name: t, partitions: 3, producers: [{rate: 100, keys: 4}], consumers: [{count: 3, process: 22ms}]}
faults:
  - {at: 20s, action: delay, selector: broker-3, latency: 400ms, duration: 30s}
x-must:
  - {side: read, rule: [backlog.local-overload, backlog.capacity], host: consumer-1, names: [1, 45]}
