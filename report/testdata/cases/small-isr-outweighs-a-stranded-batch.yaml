# One batch waits at the former leader, while the new one rejects all others.
name: small-isr-outweighs-a-stranded-batch
duration: 100s
systems:
  kafka: {version: "1.1.1", topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {acks: all, retries: 5}}
streams:
  - {name: ev, partitions: 3, producers: [{rate: 100}], consumers: [{count: 1}]}
faults:
  - {at: 10s, action: delay, between: [broker-2, zookeeper], latency: 4s, duration: 35s}
  - {at: 30s, action: stop, selector: broker-3, duration: 35s}
x-must:
  - {side: write, kind: down, rule: kafka.below-min-isr, setting: topic.min.insync.replicas=2, for: 14..20}
x-must-not:
  - {harm: failed, rule: kafka.request-to-former-leader}
