# One slow disk delays the acknowledgements of all six partitions beyond the slo.
name: slow-follower-delays-all
duration: 120s
systems:
  kafka: {version: "3.6", coordination: kraft, topic: {replication.factor: 3, min.insync.replicas: 2}}
streams: [{name: t0, partitions: 6, producers: [{rate: 100, keys: 100}], consumers: [{count: 1}]}]
faults: [{at: 20s, action: disk-slow, selector: "broker-3", duration: 70s, latency: 1200ms}]
x-must:
  - {side: write, rule: common.disk-slow, partitions: 6, length: 68..75}
