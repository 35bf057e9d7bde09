# The consumer is stalled from the partition on, although the messages that it waited for are lost.
name: consumer-on-isolated-leader
duration: 70s
systems:
  kafka: {version: "2.8", coordination: zookeeper, topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {acks: 1}}
streams:
  - {name: t0, producers: [{rate: 10}], consumers: [{count: 1}]}
faults: [{at: 10s, action: partition, selector: "primary", duration: 35s}]
x-race:
  - {side: read, kind: down}
x-must:
  - {side: read, kind: down, entry: resumed, from: 9..11, length: 35..45}
