# The heartbeats of a broker go to the frozen former controller for longer than its session lasts.
name: fenced-while-running
seed: 4
duration: 25s
workload: {partitionsPerTopic: 3, producerRate: 60, consumersPerTopic: 1}
systems:
  kafka: {version: "4.1", controllers: 3, broker: {broker.session.timeout.ms: 3000}, topic: {replication.factor: 1}}
faults:
  - {at: 3s, duration: 20s, action: pause, selector: controller}
