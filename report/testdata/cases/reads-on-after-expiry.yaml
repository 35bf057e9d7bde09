# Most duplicates were read after the session had expired.
name: reads-on-after-expiry
duration: 100s
systems:
  kafka: {version: "2.4", topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {acks: all}}
streams:
  - {name: t0, partitions: 6, producers: [{rate: 60, route: each}], consumers: [{count: 2}]}
faults: [{at: 20s, duration: 45s, action: partition, between: [consumer-0, group-coordinator(g)]}]
x-must:
  - {harm: duplicate, rule: harm.read-on}
