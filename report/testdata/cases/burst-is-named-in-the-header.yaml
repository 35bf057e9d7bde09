# Only the burst explains the backlog.
name: burst-is-named-in-the-header
duration: 90s
streams:
  - name: jobs
    partitions: 2
    producers: [{rate: [{from: 0s, rate: 5}, {from: 20s, rate: 60}, {from: 30s, rate: 5}]}]
    consumers: [{count: 2, clientRebalance: false, popInvisibleTime: 10000, process: 150ms}]
systems:
  rocketmq: {version: "5.3", broker: {defaultMessageRequestMode: POP}}
x-must:
  - {side: read, kind: lagging, rule: backlog.overload, from: 20..22}
  - {text: "90 s of load (initially 5 messages/s, 60 messages/s from 20 s, 5 messages/s from 30 s)"}
