# Each producer has an outage of the whole topic, and waits for the same session as the incident of its partitions.
# The session has between two thirds and all of its 18 s left, and ZooKeeper checks it every 2 s.
name: budget-of-each-producer
duration: 40s
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 2, producerRate: 20, consumersPerTopic: 1}
systems:
  kafka: {version: "3.9", coordination: zookeeper}
faults: [{at: 10s, action: kill, selector: primary, permanent: true}]
x-view: result
x-must:
  - {outage: write, scope: producer-0 to t0, part: silence, host: broker-1, setting: broker.zookeeper.session.timeout.ms=18000, for: 12..21}
  - {outage: write, scope: producer-1 to t0, part: silence, host: broker-1, setting: broker.zookeeper.session.timeout.ms=18000, for: 12..21}
x-must-not:
  - {outage: write, part: unexplained}
