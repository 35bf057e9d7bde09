# The owner has dropped its queues, and another member happens to trigger the rebalance.
name: heartbeat-only-triggers-the-rebalance
duration: 120s
systems:
  rocketmq: {version: "4.4", brokerGroups: 2, slaves: 0}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 40, send: sync, maxInFlight: 4}], consumers: [{count: 2}]}
faults:
  - {at: 20s, duration: 16s, action: disk-stall, selector: broker-a-0, ops: [sync]}
  - {at: 35s, duration: 20s, action: power-loss, selector: broker-a-0}
x-race:
  - {side: read, setting: consumer.rebalanceWaitInterval}
x-must:
  - {side: read, rule: rocketmq.queue-dropped, setting: consumer.rebalanceWaitInterval}
x-must-not:
  - {side: read, rule: wait.critical-path}
