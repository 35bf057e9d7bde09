# A slow link does not account for the time in which the consumer is down.
name: crash-behind-thin-link
duration: 90s
systems:
  rocketmq: {version: "4.3", mode: classic}
streams:
  - {name: ev, partitions: 4, producers: [{rate: 100, send: sync}], consumers: [{count: 2, messageModel: BROADCASTING}]}
faults: [{at: 10s, duration: 40s, action: bandwidth, rate: 400Kbit, between: [consumer-0, brokers]}, {at: 33s, duration: 5s, action: client-crash, selector: consumer-0}]
x-must:
  - {side: read, kind: down, rule: common.client-down, host: consumer-0, for: 4.5..5.5}
