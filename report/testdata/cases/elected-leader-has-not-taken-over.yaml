# A deposed broker that has just unfrozen is not the leader.
name: elected-leader-has-not-taken-over
duration: 120s
systems:
  kafka: {version: "0.10", brokers: 7, topic: {replication.factor: 3}}
streams:
  - {name: t0, partitions: 14, producers: [{rate: 50}], consumers: [{count: 2}]}
faults:
  - {at: 20s, duration: 45s, action: pause, selector: broker-1+broker-2+broker-3+broker-4+broker-5, mode: all}
x-race:
  - {harm: failed, rule: kafka.taking-over}
x-must:
  - {harm: failed, rule: kafka.taking-over}
x-must-not:
  - {rule: kafka.stale-metadata, host: broker-3}
