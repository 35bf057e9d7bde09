# Weak acknowledgements are a harm, and slow is not down: only the first 3 s pass without any acknowledgement (slaveTimeout).
name: weak-ack-untold
duration: 45s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  rocketmq: {version: "5.5", broker: {brokerRole: SYNC_MASTER, inSyncReplicas: 2}}
faults:
  - {at: 10s, action: kill, selector: replica, duration: 20s}
x-golden: true
x-must:
  - {side: write, kind: degraded, length: 20..40}
  - {harm: weak, status: FLUSH_SLAVE_TIMEOUT, count: 400..800}
x-must-not:
  - {side: write, kind: down, length: 4..}
