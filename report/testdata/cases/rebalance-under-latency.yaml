# Latency alone stops no reads; it prolongs a rebalance.
name: rebalance-under-latency
duration: 90s
systems:
  kafka: {version: "3.6", coordination: kraft, topic: {min.insync.replicas: 2}}
streams: [{name: t0, partitions: 6, producers: [{rate: 120, keys: 60}], consumers: [{count: 3, enable.auto.commit: false, max.poll.records: 10, process: 5ms}]}]
faults: [{at: 10s, action: delay, between: [consumers, brokers], duration: 50s, latency: 200ms}, ]
operations: [{at: 25s, do: restart-client, selector: consumers, took: 3s, pause: 5s}]
x-must:
  - {side: read, rule: kafka.slow-rebalance}
