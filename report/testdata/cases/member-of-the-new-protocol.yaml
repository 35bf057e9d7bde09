# With group.protocol=consumer the broker says how long the partitions of a dead member wait.
name: member-of-the-new-protocol
duration: 75s
workload: {topics: 1, partitionsPerTopic: 2, producersPerTopic: 1, producerRate: 50, consumersPerTopic: 2}
systems:
  kafka: {version: "4.1", broker: {group.consumer.min.session.timeout.ms: 10000}, consumer: {group.protocol: consumer}}
  kafka-classic: {model: kafka, version: "4.1"}
faults: [{at: 10s, action: client-crash, selector: consumer-0, permanent: true}]
x-cures: [kafka.broker.group.consumer.session.timeout.ms=10000]
x-view: result
x-must:
  - {system: kafka, side: read, rule: kafka.member-session, setting: broker.group.consumer.session.timeout.ms=45000}
  - {system: kafka-classic, side: read, rule: kafka.member-session, setting: consumer.session.timeout.ms=45000}
  - {system: kafka, side: read, rule: kafka.member-session, for: 40..46}
x-must-not:
  - {system: kafka, unexplained: true}
  - {system: kafka-classic, unexplained: true}
  - {system: kafka, setting: consumer.session.timeout.ms}
  - {system: kafka, setting: consumer.heartbeat.interval.ms}
  - {system: kafka-classic, setting: broker.group.consumer.session.timeout.ms}
