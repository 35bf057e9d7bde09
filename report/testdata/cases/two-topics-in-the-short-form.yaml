# With one group for both topics, half of the queues would be assigned to members that do not read them.
name: two-topics-in-the-short-form
duration: 150s
systems:
  rocketmq: {version: "5.3", mode: dledger}
workload: {topics: 2, partitionsPerTopic: 2, producerRate: 30, consumersPerTopic: 2}
operations:
  - {at: 10s, do: restart, selector: brokers, wait: ready, pause: 10s}
  - {at: 100s, do: restart-client, selector: consumers, took: 4s, pause: 3s}
x-view: report
x-must:
  - {metric: skipped, value: 0}
x-must-not:
  - {harm: waiting}
