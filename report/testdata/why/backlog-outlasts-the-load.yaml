# No send gets an error: the load ends while the producer works off what fell due during the fault.
name: backlog-outlasts-the-load
duration: 12s
network: {latency: 5ms}
workload: {partitionsPerTopic: 3, producerRate: 230, messageSize: 8KiB}
systems:
  kafka: {version: "4.3", topic: {replication.factor: 3}, producer: {acks: all, buffer.memory: 2097152}}
faults: [{at: 3s, action: bandwidth, selector: broker-3, rate: 8Mbit, duration: 5s}]
x-fix: true
x-says:
  - "never sent"
  - "is limited, and the leader waits for every in-sync follower; afterwards the producer catches up"
  - "Fix batch.size=262144"
x-never:
  - "of the sends failed"
  - "buffer.memory of"
  - "had not resumed"
