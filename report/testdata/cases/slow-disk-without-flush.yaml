# No send waits for the slow disk.
name: slow-disk-without-flush
duration: 90s
systems: {rocketmq: {version: "4.9", brokerGroups: 2, slaves: 0, broker: {transientStorePoolEnable: true, waitTimeMillsInSendQueue: 1000}}}
streams: [{name: q, partitions: 4, producers: [{rate: 50, send: sync}], consumers: [{count: 1}]}]
faults: [{at: 10s, duration: 25s, action: disk-slow, latency: 60ms, selector: primary}, {at: 10s, duration: 40s, action: loss, percent: 30%, between: [producers, broker-b-0]}]
x-view: result
x-must:
  - {side: write, rule: common.packet-loss}
x-must-not:
  - {rule: common.disk-slow, host: broker-a-0}
