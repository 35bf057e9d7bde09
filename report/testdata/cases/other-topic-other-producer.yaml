# A producer is not held up by the sends of another one.
name: other-topic-other-producer
duration: 130s
systems:
  rocketmq: {version: "4.9", brokerGroups: 2, producer: {sendLatencyFaultEnable: true}}
streams:
  - name: a
    partitions: 2
    producers: [{rate: 40, send: sync}]
    consumers: [{group: ga}]
  - name: b
    partitions: 2
    producers: [{rate: 40, send: oneway}]
    consumers: [{group: gb}]
operations:
  - {at: 5s, do: wipe-write-perm, group: a}
  - {at: 70s, do: add-write-perm, group: a}
faults:
  - {at: 45s, duration: 60s, action: kill, selector: master(b)}
x-must:
  - {side: write, kind: down, partition: [a/b-0, a/b-1], rule: rocketmq.read-only}
x-must-not:
  - {rule: wait.held-up}
