# The weak acknowledgements come before their timeout, and are no rejections.
name: weak-acks-before-their-timeout
duration: 100s
seed: 2
systems:
  rocketmq: {version: "4.4", mode: classic, brokerGroups: 3, broker: {brokerRole: SYNC_MASTER}}
streams: [{name: t0, partitions: 2, producers: [{rate: 90, send: sync}], consumers: [{count: 2}]}]
faults: [{at: 15s, duration: 40s, action: kill, selector: broker-a-0+broker-c-1, mode: all}]
x-must:
  - {harm: weak, rule: rocketmq.early-timeout, names: 4.9}
