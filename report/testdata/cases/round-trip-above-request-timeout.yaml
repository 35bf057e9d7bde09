# No request can succeed.
name: round-trip-above-request-timeout
duration: 100s
systems:
  kafka: {version: "2.8", coordination: zookeeper, topic: {replication.factor: 3, min.insync.replicas: 2}}
streams: [{name: t0, partitions: 1, producers: [{rate: 60, acks: all, request.timeout.ms: 1000}], consumers: [{count: 1}]}]
faults: [{at: 20s, duration: 30s, action: delay, between: [broker-1, broker-3], latency: 600ms},]
x-must:
  - {side: write, rule: kafka.request-timeout, names: 1000}
