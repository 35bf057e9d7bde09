# After the eviction, the partition no longer matters.
name: rebalance-without-the-exile
duration: 260s
systems:
  kafka: {version: "2.5.0", topic: {replication.factor: 3, min.insync.replicas: 2}}
streams:
  - name: t0
    partitions: 4
    producers: [{rate: 30}]
    consumers: [{count: 2, process: 10ms, session.timeout.ms: 180000, heartbeat.interval.ms: 30000}]
faults:
  - {at: 20s, action: partition, between: [consumer-0, brokers], duration: 210s}
x-race:
  - {side: read, rule: kafka.rebalance-heartbeat}
x-must:
  - {side: read, kind: down, rule: kafka.rebalance-heartbeat, setting: consumer.heartbeat.interval.ms=30000, for: ..30}
x-must-not:
  - {side: read, rule: common.network-partition}
