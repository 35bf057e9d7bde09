# 5 of 6,000 sends fail, and the others go to broker-b at once.
name: five-failures-are-an-outage
duration: 60s
workload: {partitionsPerTopic: 4, producerRate: 100}
systems:
  rocketmq: {version: "5.5", brokerGroups: 2, producer: {sendLatencyFaultEnable: true}}
faults:
  - {at: 5s, duration: 50s, action: disk-full, selector: broker-a-0, fill: 95%}
x-view: report
x-golden: true
x-must:
  - {metric: writes_stopped, value: 0}
  - {harm: failed, count: ..10}
x-must-not:
  - {side: write, kind: down, length: 2..}
