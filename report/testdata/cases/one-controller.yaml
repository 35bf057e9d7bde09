# Two empty controllers are a majority, and can erase the metadata. Adding them is therefore a migration, with its warning.
name: one-controller
duration: 90s
workload: {topics: 1, partitionsPerTopic: 1, producerRate: 10}
systems:
  kafka: {version: "3.7", coordination: kraft, controllers: 1, topic: {replication.factor: 3}}
faults:
  - {at: 10s, duration: 60s, action: kill, selector: controller}
  - {at: 15s, duration: 55s, action: kill, selector: broker-1}
x-fix: true
x-view: report
x-golden: true
x-must:
  - {fix: write_downtime, setting: controllers=3}
  - {text: "its steps can cause downtime or loss"}
