# Partitions on the other disk do not wait for the failed one.
name: one-log-directory-fails
duration: 80s
systems:
  kafka: {version: "2.8", coordination: zookeeper, disks: 2, topic: {replication.factor: 2, min.insync.replicas: 2}, producer: {acks: all, delivery.timeout.ms: 35000}}
streams:
  - {name: orders, partitions: 6, producers: [{rate: 90, maxInFlight: 1000}], consumers: [{count: 1}]}
faults:
  - {at: 15s, duration: 30s, action: disk-error, selector: broker-2, disk: 0}
operations:
  - {at: 60s, do: restart, order: [broker-2]}
x-view: result
x-must:
  - {side: write, rule: wait.held-up}
x-must-not:
  - {side: write, rule: common.disk-errors}
