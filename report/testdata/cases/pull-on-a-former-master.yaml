# A pull stays suspended on a master that has been replaced.
name: pull-on-a-former-master
duration: 110s
systems:
  rocketmq: {version: "5.3", mode: controller}
streams: [{name: t0, partitions: 4, producers: [{rate: 80, send: sync}], consumers: [{count: 1}]}]
faults: [{at: 15s, duration: 40s, action: partition, between: [broker-a-0, controller-1+controller-2+controller-3]}]
x-race:
  - {side: read}
x-must:
  - {side: read, rule: rocketmq.pull-held-by-former-master, host: broker-a-0}
x-must-not:
  - {blocker: unknown}
