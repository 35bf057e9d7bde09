# t0-1 resumes before t0-0, and does not get the causes of the time in between.
name: partition-resumes-earlier
duration: 85s
workload: {partitionsPerTopic: 5, producerRate: 100, consumersPerTopic: 2}
systems:
  kafka: {version: "4.2", brokers: 5, controllers: combined, topic: {min.insync.replicas: 2}}
faults:
  - {at: 20s, duration: 40s, action: kill, selector: broker-1+broker-2}
x-must:
  - {side: write, kind: down, partition: t0-1, rule: kafka.leader-not-fenced, host: broker-2, for: 7..11}
x-must-not:
  - {side: write, partition: t0-1, rule: kafka.below-min-isr}
