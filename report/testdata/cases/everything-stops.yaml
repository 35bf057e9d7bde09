# No write at all is acknowledged for about 8 s, and one partition waits for 30 s.
name: everything-stops
duration: 60s
workload: {partitionsPerTopic: 3, producerRate: 50}
systems:
  kafka: {version: "4.2", topic: {min.insync.replicas: 2}}
faults:
  - {at: 10s, action: power-loss, selector: broker-2}
x-view: report
x-golden: true
x-must:
  - {metric: writes_stopped, value: 7..11}
  - {side: write, kind: down, partitions: 1, length: 29..31, failed: 0}
