# No other replica could take over.
name: isolated-only-replica-has-no-failover
duration: 70s
systems: {kafka: {version: "4.1", topic: {replication.factor: 1}}}
streams: [{name: t0, partitions: 1, producers: [{rate: 20}], consumers: [{count: 1}]}]
faults: [{at: 10s, duration: 30s, action: partition, between: [broker-1, producers]},{at: 10s, duration: 30s, action: partition, selector: broker-1}]
x-must:
  - {side: write, rule: common.network-partition, host: [producer-0, broker-1]}
x-must-not:
  - {rule: kafka.leader-not-fenced}
  - {rule: kafka.leader-session}
