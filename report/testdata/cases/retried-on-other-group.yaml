# The isolated broker group stores none of the sends that succeed.
name: retried-on-other-group
duration: 90s
systems:
  rocketmq: {version: "5.3", mode: controller, brokerGroups: 2}
streams: [{name: q, partitions: 4, producers: [{rate: 80}], consumers: [{count: 2}]}]
faults: [{at: 15s, duration: 35s, action: partition, selector: master(b), direction: from, clients: majority}, ]
x-must:
  - {side: write, kind: down, rule: common.network-partition, partitions: 4}
