# No send is queued, and none times out.
name: responses-still-delayed
duration: 80s
systems:
  rocketmq: {version: "4.9", mode: classic, brokerGroups: 2}
streams: [{name: o, partitions: 4, producers: [{rate: 20, resend: unknown}], consumers: [{count: 2}]}]
faults: [{at: 20s, duration: 20s, action: delay, between: [broker-a-0, producers], direction: from, latency: 3500ms}]
x-must:
  - {side: write, rule: common.latency, names: 3.5}
x-must-not:
  - {rule: rocketmq.send-timeout}
  - {rule: client.producer-catching-up}
  - {rule: client.consumers-catching-up}
  - {rule: rocketmq.slave-catching-up}
