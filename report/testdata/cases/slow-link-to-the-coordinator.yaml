# Late heartbeats evict the members, and brief lag alternates with the stalls.
name: slow-link-to-the-coordinator
duration: 120s
systems:
  kafka: {version: "2.8", coordination: zookeeper, topic: {min.insync.replicas: 2}}
streams:
  - {name: t0, partitions: 6, producers: [{rate: 90, keys: 90}], consumers: [{count: 3, process: 20ms}]}
faults:
  - {at: 20s, duration: 45s, action: delay, between: [consumers, "group-coordinator(g)"], latency: 6s}
x-must:
  - {event: failure, names: consumer-1, text: expires}
x-must-not:
  - {side: read, kind: lagging, to: ..65}
