# A master that resumes from a pause has not been promoted.
name: paused-master-discards
duration: 90s
systems:
  rocketmq: {version: "5.5", mode: controller}
streams: [{name: t0, partitions: 4, producers: [{rate: 20, send: sync, maxInFlight: 8}], consumers: [{count: 2}]}]
faults: [{at: 15s, duration: 25s, action: pause, selector: "primary"}, ]
x-race:
  - {harm: discarded}
x-must:
  - {harm: discarded, rule: rocketmq.master-demoted}
