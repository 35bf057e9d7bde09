# The follower is overdue, but fencing removes it before the leader's next check.
name: fencing-ends-the-isr-wait
duration: 80s
systems: {kafka: {version: "3.9", coordination: kraft, controllers: combined, topic: {min.insync.replicas: 2}, producer: {delivery.timeout.ms: 15000, request.timeout.ms: 5000}}}
workload: {partitionsPerTopic: 3, producerRate: 60}
operations: [{at: 10s, do: stop, order: [broker-3]}, {at: 60s, do: start, order: [broker-3]}]
faults: [{at: 20s, duration: 20s, action: kill, selector: broker-2}]
x-must:
  - {side: write, kind: down, rule: kafka.failed-follower, setting: broker.broker.session.timeout.ms=9000, for: 7..11}
x-must-not:
  - {names: replica.lag.time.max.ms}
