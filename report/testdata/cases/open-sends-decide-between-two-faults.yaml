# All unanswered sends are to the stalled disk, so the failover of another partition does not hold up the third.
name: open-sends-decide-between-two-faults
duration: 100s
systems:
  kafka: {version: "2.8", coordination: zookeeper, topic: {replication.factor: 2, min.insync.replicas: 1}, producer: {acks: 1}}
streams: [{name: metrics, partitions: 3, producers: [{rate: 90, maxInFlight: 1000}], consumers: [{count: 1}]}]
faults:
  - {at: 15s, duration: 30s, action: disk-stall, selector: broker-2}
  - {at: 30s, duration: 30s, action: power-loss, selector: broker-1}
x-must:
  - {side: write, kind: down, entry: resumed, partition: metrics-2, partitions: 1, rule: [wait.held-up, common.disk-stalled], host: broker-2, head-of-line: true}
x-must-not:
  - {side: write, partition: metrics-2, rule: kafka.leader-session}
