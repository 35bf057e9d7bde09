# The broker with the stalled disk follows two partitions and leads the third.
name: stalled-leader-and-follower
duration: 90s
workload: {producerRate: 60, partitionsPerTopic: 3}
systems:
  kafka: {version: "3.7", coordination: kraft, topic: {min.insync.replicas: 2, flush.messages: 1}, producer: {delivery.timeout.ms: 15000, request.timeout.ms: 5000}}
faults:
  - {at: 15s, duration: 40s, action: disk-stall, selector: broker-2}
x-view: report
x-golden: true
x-must:
  - {side: write, kind: down, partition: t0-0, rule: [kafka.stalled-follower, common.disk-stalled], host: broker-2}
  - {side: write, kind: down, partition: t0-2, rule: [kafka.stalled-follower, common.disk-stalled], host: broker-2}
  - {side: write, kind: down, partition: t0-1, rule: common.disk-stalled, host: broker-2}
x-must-not:
  - {side: write, partition: t0-1, rule: kafka.stalled-follower}
