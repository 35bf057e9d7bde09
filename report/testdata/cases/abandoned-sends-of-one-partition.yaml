# The sends that a crashed producer abandons are no downtime of healthy partitions.
name: abandoned-sends-of-one-partition
duration: 90s
seed: 4
systems:
  kafka: {version: "4.1", topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {request.timeout.ms: 60000, enable.idempotence: false}}
streams:
  - {name: ev, partitions: 3, producers: [{count: 2, rate: 80, keys: 50}], consumers: [{count: 1}]}
faults:
  - {at: 10s, action: partition, between: [broker-2, producers], direction: to, duration: 30s}
  - {at: 25s, action: client-crash, selector: producer-0, duration: 5s}
x-must:
  - {side: write, kind: down, client: producer-0, partition: ev-1, partitions: 1, rule: common.network-partition}
x-must-not:
  - {side: write, kind: down, partition: ev-0, from: ..24}
