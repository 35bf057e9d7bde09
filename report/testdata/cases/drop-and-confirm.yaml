name: drop-and-confirm
duration: 45s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  rabbitmq: {version: "3.10"}
faults:
  - {at: 10s, action: kill, selector: primary, duration: 20s}
x-view: result
x-must:
  - {harm: lost, rule: harm.known-defect, names: 3.11}
  - {harm: lost, by: drop-and-ack, blocker: known-defect}
