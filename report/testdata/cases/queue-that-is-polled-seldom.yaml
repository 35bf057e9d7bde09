# Nothing is broken: the consumer found its queue empty, and does not ask for 8 s.
name: queue-that-is-polled-seldom
duration: 20s
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 1, producerRate: 50, consumersPerTopic: 1}
systems:
  rabbitmq: {version: "3.12", consumer: {basic.get.pause.ms: 8000}}
x-view: result
x-must:
  - {metric: e2e_max, value: 7..8.1}
  - {metric: read_downtime, value: 0}
x-must-not:
  - {side: read}
