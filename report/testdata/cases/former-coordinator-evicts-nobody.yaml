# A timer fires on a broker that no longer has the group.
name: former-coordinator-evicts-nobody
duration: 90s
systems:
  kafka: {version: "3.4", coordination: zookeeper, brokers: 4, disks: 2, topic: {replication.factor: 3, min.insync.replicas: 2}}
streams:
  - {name: orders, partitions: 4, producers: [{rate: 100}], consumers: [{count: 1}], backlog: {messages: 10000}}
faults:
  - {at: 15s, action: disk-error, selector: broker-1, disk: 0, duration: 10s}
operations:
  - {at: 10s, do: reassign, partition: orders-0, to: [2,3,4], throttle: 200KB}
x-must:
  - {event: failure, host: broker-1, at: 15..20}
x-must-not:
  - {text: "is evicted"}
