# The log survives, and the defect names its fix.
name: consume-queues-not-rebuilt
duration: 100s
systems:
  rocketmq: {version: "4.9", mode: dledger}
streams:
  - {name: orders, partitions: 4, producers: [{rate: 60, send: sync, maxInFlight: 4}], consumers: [{count: 1}]}
faults:
  - {at: 25s, duration: 10s, action: power-loss, selector: brokers, mode: all}
x-view: result
x-must:
  - {harm: discarded, rule: rocketmq.unindexed}
  - {harm: skipped, by: "#7355", rule: harm.known-defect, names: 5.2}
