# No send gets an error: the load ends while the producer works off what fell due during the fault.
name: backlog-outlasts-the-load
duration: 12s
network: {latency: 5ms}
workload: {partitionsPerTopic: 3, producerRate: 230, messageSize: 8KiB}
systems:
  kafka: {version: "4.3", topic: {replication.factor: 3}, producer: {acks: all, buffer.memory: 2097152}}
faults: [{at: 3s, action: bandwidth, selector: broker-3, rate: 8Mbit, duration: 5s}]
x-fix: true
x-view: report
x-golden: true
x-must:
  - {harm: failed, rule: [kafka.all-followers, harm.backlog, common.bandwidth-limit]}
  - {harm: failed, status: unsent}
  - {fix: failed_sends, setting: producer.batch.size=262144}
x-must-not:
  - {rule: kafka.buffer-full}
  - {side: write, kind: down}
