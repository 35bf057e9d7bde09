# The new leader has a consumed message above its high watermark, which cannot advance any more.
name: withheld-is-not-lost
duration: 40s
workload: {producerRate: 20}
systems:
  kafka: {version: "4.4", brokers: 3, topic: {replication.factor: 3, min.insync.replicas: 2}}
faults:
  - {at: 10s, action: kill, selector: primary+replica, permanent: true}
x-view: report
x-must:
  - {text: "No message was lost; writes"}
  - {side: write, rule: kafka.below-min-isr}
x-must-not:
  - {harm: discarded}
