# The longest downtime follows the power loss, not the earlier crash.
name: second-of-two-faults
duration: 80s
workload: {partitionsPerTopic: 3, producerRate: 30}
systems:
  rabbitmq: {version: "4.2", queue: {x-queue-type: quorum}}
faults: [{at: 10s, duration: 10s, action: kill, selector: primary}, {at: 40s, duration: 20s, action: power-loss, selector: primary}]
x-view: report
x-golden: true
x-race:
  - {side: write, kind: down, length: 30..}
x-must:
  - {side: write, kind: down, rule: rabbitmq.dead-connection, fault: fault-2}
x-must-not:
  - {side: write, fault: fault-1}
