name: broker-busy
duration: 15s
drain: {quiet: 5s}
streams: [{name: t, partitions: 4, producers: [{count: 4, rate: 40, send: sync}], consumers: [{count: 1}]}]
systems: {rocketmq: {version: "4.5.2", broker: {brokerRole: SYNC_MASTER}}}
faults: [{at: 5s, duration: 5s, action: delay, between: [broker-a-0, broker-a-1], latency: 150ms}]
x-view: result
x-must:
  - {harm: failed, rule: common.latency, names: 300}
  - {side: write, rule: rocketmq.send-threads, names: 1}
  - {side: write, rule: rocketmq.broker-busy}
  - {harm: failed, rule: rocketmq.broker-busy, status: SYSTEM_BUSY}
