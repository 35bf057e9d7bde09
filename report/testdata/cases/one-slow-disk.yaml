# One broker's disk throttles all partitions.
name: one-slow-disk
duration: 60s
workload: {partitionsPerTopic: 3, producerRate: 100, messageSize: 4KiB}
systems:
  kafka: {version: "4.2", topic: {min.insync.replicas: 2}}
faults:
  - {at: 10s, action: disk-slow, selector: broker-3, latency: 1200ms}
x-fix: true
x-view: report
x-golden: true
x-must:
  - {side: write, kind: down, rule: common.disk-slow, host: broker-3}
