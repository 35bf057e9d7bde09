# The broker is dead, and its producer learns who leads now only when another attempt to connect to it has failed.
name: pause-between-connections
duration: 30s
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 1, producerRate: 50, consumersPerTopic: 1}
systems:
  kafka:
    version: "4.1"
    brokers: 3
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {reconnect.backoff.ms: 3000, reconnect.backoff.max.ms: 3000, retry.backoff.ms: 20, retry.backoff.max.ms: 20}
faults: [{at: 5s, action: kill, selector: primary, permanent: true}]
x-view: result
x-must:
  - {side: write, rule: kafka.leader-not-fenced, setting: broker.broker.session.timeout.ms}
  - {side: write, rule: kafka.stale-metadata, host: producer-0, setting: producer.reconnect.backoff.ms=3000}
x-must-not:
  - {unexplained: true}
