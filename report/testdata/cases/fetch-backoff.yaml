# A follower backs off after a change of the leader epoch.
name: fetch-backoff
duration: 14s
systems:
  kafka: {version: "3.6", coordination: zookeeper, topic: {replication.factor: 3, min.insync.replicas: 2}}
streams:
  - {name: orders, partitions: 4, producers: [{rate: 80, keys: 16}], consumers: [{count: 2, process: 5ms}]}
operations:
  - {at: 10s, do: restart, order: [broker-3], wait: in-sync, pause: 5s}
x-race:
  - {side: write}
x-must:
  - {side: write, rule: kafka.fetch-backoff, setting: broker.replica.fetch.backoff.ms=1000}
