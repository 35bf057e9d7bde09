# The producer cannot turn to the other group, which is not writable.
name: other-group-is-drained
duration: 100s
systems:
  rocketmq: {version: "5.3", brokerGroups: 2}
streams:
  - {name: notify, partitions: 2, producers: [{count: 2, rate: 60, send: sync, maxInFlight: 4, sendLatencyFaultEnable: true}], consumers: [{count: 2}]}
faults:
  - {at: 25s, action: partition, between: [producer-0, broker-b-0], duration: 40s}
operations:
  - {at: 10s, do: wipe-write-perm, group: a}
  - {at: 70s, do: add-write-perm, group: a}
x-must:
  - {side: write, rule: rocketmq.no-other-writable-group}
