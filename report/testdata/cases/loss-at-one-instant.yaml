# A loss has its period, and dropping writes is no all-clear.
name: loss-at-one-instant
duration: 45s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  rabbitmq: {version: "3.10"}
faults:
  - {at: 10s, action: kill, selector: primary, duration: 20s}
x-must:
  - {harm: lost, rule: harm.known-defect, names: 3.11}
  - {harm: lost, by: drop-and-ack, from: 9..11, to: 30..45}
  - {metric: reads_stopped, value: 20..35}
x-must-not:
  - {side: write, kind: down}
