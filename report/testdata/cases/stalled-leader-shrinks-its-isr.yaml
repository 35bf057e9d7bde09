# The ISR shrinks because of the leader's disk, so its minimum decides nothing.
name: stalled-leader-shrinks-its-isr
duration: 90s
systems:
  kafka: {version: "3.6", coordination: zookeeper, topic: {min.insync.replicas: 2}, producer: {acks: all, delivery.timeout.ms: 20000, request.timeout.ms: 10000}}
streams:
  - {name: payments, partitions: 3, producers: [{count: 2, rate: 90, keys: 30}], consumers: [{count: 2, process: 2ms}]}
faults:
  - {at: 15s, duration: 50s, action: disk-stall, selector: broker-2}
x-must:
  - {side: write, kind: down, entry: resumed, rule: common.disk-stalled, host: broker-2, for: 49..52}
x-must-not:
  - {side: write, kind: down, rule: kafka.below-min-isr}
