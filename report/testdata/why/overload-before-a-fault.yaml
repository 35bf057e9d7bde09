# No resource is saturated: with one message in each batch, the round trips cap the rate even before the fault.
name: overload-before-a-fault
duration: 12s
network: {latency: 5ms}
workload: {partitionsPerTopic: 3, producerRate: 450, messageSize: 8KiB}
systems:
  kafka: {version: "4.3", topic: {replication.factor: 3}, producer: {acks: all, buffer.memory: 2097152}}
faults: [{at: 8s, action: bandwidth, selector: broker-3, rate: 5Mbit, duration: 1s}]
x-fix: true
x-says:
  - "before during after"
  - "producer.batch.size"
  - "full batches pile up in producer-0 (batch.size=16384"
  - "Fix batch.size=262144"
x-never:
  - "buffer.memory of"
  - "nothing saturated"
