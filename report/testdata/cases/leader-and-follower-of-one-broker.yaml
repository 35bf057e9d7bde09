# A cause is told only of the partitions of which it is true, and the healthy partition has its own downtime.
name: leader-and-follower-of-one-broker
duration: 45s
systems:
  kafka: {version: "3.9", coordination: kraft, topic: {replication.factor: 2, min.insync.replicas: 2}}
streams: [{name: orders, partitions: 3, producers: [{rate: 9, route: each, maxInFlight: 100}], consumers: [{count: 1}]}]
faults: [{at: 3s, duration: 30s, action: kill, selector: broker-2}]
x-says:
  - "For orders-1: failover waits"
  - "too few replicas are in sync, with broker-2 out of the ISR"
  - "writes to orders-2 (1 of 3 partitions) resume after 17.5 s"
