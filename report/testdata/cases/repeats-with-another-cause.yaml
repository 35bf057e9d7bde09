# Three freezes and a reconnection are not four of a kind.
name: repeats-with-another-cause
duration: 90s
systems:
  rocketmq: {version: "4.5.2", broker: {brokerRole: SYNC_MASTER}}
streams: [{name: q, partitions: 4, producers: [{rate: 100, send: sync, maxInFlight: 16}], consumers: [{count: 1}]}]
faults: [{at: 10s, duration: 2s, action: pause, selector: replica, every: 10s, times: 3}, {at: 50s, duration: 15s, action: kill, selector: replica}, ]
x-must:
  - {side: write, kind: down, entry: resumed, times: 3, length: 1.5..2.5}
x-must-not:
  - {times: 4..}
