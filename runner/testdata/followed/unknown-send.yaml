name: unknown-send
duration: 15s
boot: {rocketmq: 3s}
streams: [{name: pay, producers: [{rate: 2, send: sync}], consumers: [{count: 1}]}]
systems:
  rocketmq: {version: "4.9", mode: dledger}
faults:
  - {at: 5s, duration: 6s, action: kill, selector: replica, mode: all}
