# Most sends are fast, and a few take all the time.
name: few-slow-sends
duration: 80s
systems:
  rocketmq: {version: "5.5", brokerGroups: 2}
streams: [{name: q, partitions: 4, producers: [{rate: 50, send: sync, resend: unknown}], consumers: [{count: 2}]}]
faults: [{at: 10s, duration: 40s, action: loss, percent: 30%, between: [producers, broker-b-0]}]
x-view: result
x-must:
  - {side: write, rule: common.packet-loss}
x-must-not:
  - {rule: client.too-few-in-flight, for: 20..}
