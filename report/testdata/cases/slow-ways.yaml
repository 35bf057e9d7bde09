# Nobody waits for anybody's judgement: the data is on its way, or a disk works.
name: slow-ways
duration: 20s
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 1, producerRate: 100, messageSize: 1KiB, consumersPerTopic: 1}
systems:
  kafka:
    version: "4.1"
    brokers: 3
    assignment: [[1, 2, 3]]
    topic: {replication.factor: 3, min.insync.replicas: 2, flush.messages: 1}
    producer: {acks: all}
faults:
  - {name: link, at: 4s, duration: 4s, action: bandwidth, between: [broker-1, broker-3], rate: 20kB}
  - {name: disk, at: 12s, duration: 4s, action: disk-slow, factor: 100, selector: broker-1}
x-view: result
x-must:
  - {side: write, rule: common.bandwidth-limit, host: [broker-1, broker-3]}
  - {side: write, rule: common.disk-slow, host: broker-1}
x-must-not:
  - {unexplained: true}
