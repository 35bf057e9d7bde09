# The last in-sync replica has no successor.
name: last-broker-cannot-hand-over
duration: 240s
systems:
  kafka: {version: "2.7.0", coordination: zookeeper, topic: {replication.factor: 3, min.insync.replicas: 2}}
streams: [{name: t, partitions: 3, producers: [{rate: 10}], consumers: [{count: 1}]}]
faults: [{at: 20s, duration: 160s, action: stop, selector: brokers, mode: all}]
x-must:
  - {event: failure, text: "broker-1 completes its shutdown only now"}
