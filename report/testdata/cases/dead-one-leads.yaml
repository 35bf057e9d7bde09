# A broker without power does not lead.
name: dead-one-leads
duration: 60s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  kafka: {version: "4.2", topic: {min.insync.replicas: 2}}
faults:
  - {at: 10s, action: kill, selector: broker-1, duration: 30s}
  - {at: 15s, action: power-loss, selector: broker-2, duration: 15s}
x-must:
  - {event: takes-over, text: "the controller, unaware that broker-2 is down, elects it"}
x-must-not:
  - {event: takes-over, host: broker-2, text: "is elected"}
