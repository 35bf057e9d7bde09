# The election lasts as long as the stall.
name: election-on-stalled-disks
duration: 120s
systems:
  kafka: {version: "2.8", coordination: zookeeper, producer: {acks: all}, topic: {replication.factor: 3, min.insync.replicas: 2}}
streams:
  - {name: orders, partitions: 1, producers: [{rate: 60}], consumers: [{count: 1}]}
faults:
  - {at: 15s, duration: 65s, action: disk-stall, selector: "zookeeper", mode: all}
  - {at: 20s, duration: 75s, action: kill, selector: "replica"}
x-must:
  - {side: write, rule: kafka.quorum-disks-stalled, host: [zk-1, zk-2, zk-3]}
