# The attempt on the stalled broker makes the outcome unknown.
name: rejection-leaves-no-doubt
duration: 110s
seed: 2
systems:
  rocketmq: {version: "4.9.7", mode: classic, brokerGroups: 2, slaves: 0, broker: {flushDiskType: SYNC_FLUSH}}
streams: [{name: t0, partitions: 4, producers: [{rate: 80, send: sync, maxInFlight: 8}], consumers: [{count: 2}]}]
faults: [{at: 20s, duration: 30s, action: disk-stall, selector: "master(a)"}, {at: 30s, duration: 45s, action: disk-full, selector: "master(b)", fill: 96%}, ]
x-must:
  - {harm: unknown, rule: common.disk-stalled, host: broker-a-0}
  - {event: harm, names: sendMsgTimeout=3000}
x-must-not:
  - {harm: unknown, rule: rocketmq.disk-full}
