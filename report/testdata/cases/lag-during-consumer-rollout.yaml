# The three consumers hardly ever work at the same time.
name: lag-during-consumer-rollout
duration: 120s
systems:
  kafka: {version: "4.1", topic: {replication.factor: 3, min.insync.replicas: 2}}
streams: [{name: t0, partitions: 6,  producers: [{rate: 120, keys: 100}], consumers: [{count: 3, process: 15ms, group.protocol: consumer}]}]
operations: [{at: 15s, do: restart, order: [broker-1, broker-2, broker-3], wait: ready, pause: 5s}, {at: 20s, do: restart-client, selector: consumers, took: 12s, pause: 5s}]
x-must:
  - {side: read, rule: backlog.group-capacity}
