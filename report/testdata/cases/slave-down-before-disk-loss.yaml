# The slave lagged by far more than usual.
name: slave-down-before-disk-loss
duration: 60s
systems:
  rocketmq: {version: "4.9"}
streams: [{name: t0, partitions: 3, producers: [{rate: 20}], consumers: [{start: 50s}]}]
faults: [{at: 5s, duration: 20s, action: kill, selector: broker-a-1}, {at: 15s, duration: 10s, action: wipe, selector: primary}]
x-must:
  - {harm: lost, rule: [harm.not-replicated, harm.was-down], host: broker-a-1}
