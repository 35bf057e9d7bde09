# Partitions that stall at different times are not each widened to all of them.
name: staggered-write-stalls
duration: 100s
systems:
  kafka: {version: "2.8", coordination: zookeeper, topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {delivery.timeout.ms: 20000, request.timeout.ms: 10000}}
streams:
  - {name: ev, partitions: 3, producers: [{rate: 150}], consumers: [{process: 4ms}]}
faults:
  - {at: 10s, action: bandwidth, between: [producers, brokers], rate: 160Kbit, duration: 55s}
x-must:
  - {side: write, kind: down, entry: resumed, partitions: 1}
x-must-not:
  - {side: write, kind: down, entry: resumed, partitions: 3..}
