# The thaw ends the wait for a request. The session has expired long before.
name: clause-on-wrong-cause
duration: 100s
systems:
  kafka: {version: "2.8", coordination: zookeeper, topic: {replication.factor: 3}, producer: {acks: 1}}
workload: {partitionsPerTopic: 3, producerRate: 100, consumersPerTopic: 2}
faults:
  - {at: 20s, duration: 25s, action: pause, selector: broker-2}
x-must:
  - {side: write, kind: down, rule: kafka.request-to-former-leader, until: unfreezes}
x-must-not:
  - {rule: kafka.leader-session, until: unfreezes}
