# The third partition takes most of its writes.
name: throttled-leader-of-two
duration: 100s
systems:
  kafka: {version: "2.8", coordination: zookeeper, topic: {replication.factor: 3, min.insync.replicas: 2}}
streams:
  - name: ev
    partitions: 3
    producers: [{rate: 120, acks: all, request.timeout.ms: 5000, delivery.timeout.ms: 15000}]
    consumers: [{count: 1}]
faults:
  - {at: 15s, duration: 40s, action: stop, selector: broker-1, }
  - {at: 20s, duration: 50s, action: bandwidth, between: [broker-2, producers], rate: 300Kbit}
x-race:
  - {side: write, kind: down, partitions: 2}
x-must:
  - {side: write, kind: down, entry: resumed, partition: [ev-0, ev-1], partitions: 2}
