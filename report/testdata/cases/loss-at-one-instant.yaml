# A loss has its period, and dropping writes is no all-clear.
name: loss-at-one-instant
duration: 45s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  rabbitmq: {version: "3.10"}
faults:
  - {at: 10s, action: kill, selector: primary, duration: 20s}
x-says:
  - "rabbitmq 0 s 26."
  - "538 messages, acknowledged from 10.2 s to 36.9 s, are lost"
  - "3.11"
