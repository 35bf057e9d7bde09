# A send is rejected by one group and times out on the other. Its cause is where it spent its time.
name: both-groups-blocked
duration: 100s
systems:
  rocketmq: {version: "4.9", brokerGroups: 2}
streams: [{name: t, partitions: 2, producers: [{rate: 30, send: sync}], consumers: [{count: 3, process: 20ms}]}]
faults: [{at: 15s, duration: 30s, action: disk-full, selector: broker-a-0, fill: 95%}, {at: 30s, duration: 25s, action: partition, between: [producers, broker-b-0]}]
x-must:
  - {side: write, rule: common.network-partition, host: [producer-0, broker-b-0]}
x-must-not:
  - {harm: unknown, rule: rocketmq.disk-full}
