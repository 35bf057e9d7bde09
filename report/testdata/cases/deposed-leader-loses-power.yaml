# A flush would not have saved these messages.
name: deposed-leader-loses-power
duration: 120s
systems:
  kafka: {version: "2.4", topic: {replication.factor: 3, min.insync.replicas: 2}}
streams:
  - {name: ev, partitions: 1, producers: [{rate: 100, acks: 1}], consumers: [{count: 1}]}
faults: [{at: 20s, duration: 40s, action: partition, between: [broker-1, zookeeper]}, {at: 45s, duration: 15s, action: power-loss, selector: broker-1}, ]
x-must:
  - {harm: lost, rule: kafka.deposed-leader, host: [broker-1, broker-2]}
x-must-not:
  - {rule: harm.unflushed}
  - {text: "without waiting for an fsync"}
