# The return of the power and the boot time are told.
name: start-up-untold
duration: 60s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  kafka: {version: "4.2", topic: {replication.factor: 1}}
faults:
  - {at: 10s, action: power-loss, selector: primary, duration: 5s}
x-must:
  - {event: undone, host: broker-1, at: 15}
  - {event: back, host: broker-1, text: "booting the OS took"}
