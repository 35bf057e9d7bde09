# A fresh route would not end the sends in flight.
name: sends-on-closed-connection
duration: 80s
systems:
  rocketmq: {version: "4.9", mode: classic, brokerGroups: 2, broker: {flushDiskType: SYNC_FLUSH}}
streams:
  - {name: t, partitions: 4, producers: [{rate: 100, send: sync, maxInFlight: 4}], consumers: [{count: 2}]}
faults:
  - {at: 19s, action: disk-stall, selector: broker-a-0, duration: 3s}
  - {at: 21s, action: kill, selector: broker-a-0, duration: 25s}
x-must:
  - {side: write, rule: rocketmq.send-on-closed-connection}
x-must-not:
  - {side: write, kind: down, rule: rocketmq.route-to-failed-broker}
  - {side: write, kind: down, rule: rocketmq.route-to-former-master}
