# Each failover takes a session timeout of 9 s, less the age of the last heartbeat. The report has their sum and their number.
name: four-failovers
duration: 150s
workload: {producerRate: 20}
systems:
  kafka: {version: "4.1", brokers: 3, topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {acks: all}}
faults:
  - {at: 10s, duration: 15s, every: 35s, times: 4, action: kill, selector: primary}
x-view: report
x-golden: true
x-must:
  - {metric: write_downtime, value: 28..44}
  - {metric: write_outage, value: 7..11}
  - {text: in 4 outages}
  - {event: fault, at: 115}
