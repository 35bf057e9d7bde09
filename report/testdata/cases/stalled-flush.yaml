name: stalled-flush
duration: 30s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  rocketmq: {version: "4.9", broker: {flushDiskType: SYNC_FLUSH}, producer: {sendMsgTimeout: 10000}}
faults:
  - {at: 5s, action: disk-stall, selector: primary, duration: 9s}
x-view: result
x-must:
  - {harm: weak, rule: common.disk-stalled, host: broker-a-0}
