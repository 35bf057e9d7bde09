name: one-way-partition
duration: 40s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  kafka: {version: "4.2", topic: {min.insync.replicas: 2}}
faults:
  - {at: 10s, action: partition, selector: primary, duration: 15s, direction: from}
x-view: result
x-race:
  - {side: write, kind: down, unexpired: true}
x-must:
  - {side: write, rule: kafka.leader-not-fenced, host: broker-1}
  - {side: write, rule: kafka.request-to-former-leader, setting: producer.request.timeout.ms=30000}
