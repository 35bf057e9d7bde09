# No resource is saturated: with one message in each batch, the round trips cap the rate even before the fault.
name: overload-before-a-fault
duration: 12s
network: {latency: 5ms}
workload: {partitionsPerTopic: 3, producerRate: 450, messageSize: 8KiB}
systems:
  kafka: {version: "4.3", topic: {replication.factor: 3}, producer: {acks: all, buffer.memory: 2097152}}
faults: [{at: 8s, action: bandwidth, selector: broker-3, rate: 5Mbit, duration: 1s}]
x-fix: true
x-view: report
x-golden: true
x-must:
  - {side: write, rule: kafka.full-batches, host: producer-0, setting: producer.batch.size=16384}
  - {fix: failed_sends, setting: producer.batch.size=262144}
x-must-not:
  - {rule: kafka.buffer-full}
  - {text: "no server saturated"}
