# No route has a writable queue.
name: other-group-is-read-only
duration: 130s
systems:
  rocketmq: {version: "4.9", brokerGroups: 2}
streams: [{name: t0, partitions: 4, producers: [{rate: 60, send: sync, maxInFlight: 8}], consumers: [{count: 1}]}]
faults: [{at: 45s, duration: 60s, action: kill, selector: "broker-b-0"}, ]
operations: [{at: 5s, do: wipe-write-perm, group: a}, {at: 65s, do: add-write-perm, group: a}]
x-view: result
x-must:
  - {side: write, rule: rocketmq.others-read-only, setting: mode}
