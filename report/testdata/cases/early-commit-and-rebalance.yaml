# At-most-once consumers reorder messages in a rebalance.
name: early-commit-and-rebalance
duration: 100s
systems:
  rocketmq: {version: "5.3", mode: classic}
streams:
  - name: ev
    partitions: 4
    producers: [{rate: 60, send: sync, maxInFlight: 8}]
    consumers: [{count: 2, ack: before, process: 25ms}]
faults:
  - {at: 25s, duration: 25s, action: client-crash, selector: consumer-0, }
x-must:
  - {harm: reordered, rule: harm.finished-late}
