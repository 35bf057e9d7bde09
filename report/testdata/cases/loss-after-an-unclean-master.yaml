# The first failover is unclean. The second is clean, long after it, and elects a slave that the master had not waited for.
name: loss-after-an-unclean-master
duration: 130s
drain: {quiet: 15s}
systems:
  rocketmq: {version: "5.3", mode: controller, broker: {enableElectUncleanMaster: true}}
streams:
  - name: t0
    partitions: 1
    producers: [{rate: [{from: 0s, rate: 0}, {from: 90s, rate: 10}]}]
    consumers: [{start: drain, consumeFromWhere: CONSUME_FROM_FIRST_OFFSET}]
faults:
  - {at: 10s, duration: 15s, action: kill, selector: replica}
  - {at: 20s, duration: 30s, action: kill, selector: primary}
  - {at: 100s, duration: 4s, action: partition, between: [broker-a-0, broker-a-1]}
  - {at: 102s, duration: 15s, action: kill, selector: primary}
x-must:
  - {harm: lost, by: allAckInSyncStateSet=false}
x-must-not:
  - {harm: lost, by: enableElectUncleanMaster=true}
