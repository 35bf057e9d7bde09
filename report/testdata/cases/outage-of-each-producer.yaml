# Both producers share one outage of the whole topic, and the incident of its partition waits for the session.
# The session has between two thirds and all of its 18 s left, and ZooKeeper checks it every 2 s.
name: outage-of-each-producer
duration: 40s
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 2, producerRate: 20, consumersPerTopic: 1}
systems:
  kafka: {version: "3.9", coordination: zookeeper}
faults: [{at: 10s, action: kill, selector: primary, permanent: true}]
x-view: result
x-must:
  - {outage: write, scope: full, length: 12..21}
  - {side: write, kind: down, client: [producer-0, producer-1]}
  - {side: write, host: broker-1, setting: broker.zookeeper.session.timeout.ms=18000, for: 12..21}
x-must-not:
  - {side: write, blocker: unknown}
