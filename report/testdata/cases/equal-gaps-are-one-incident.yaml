# Queues with the same gaps between deliveries have the same kind of incident.
name: equal-gaps-are-one-incident
duration: 80s
systems: {rocketmq: {version: "4.9", mode: dledger}}
streams: [{name: o, partitions: 4, producers: [{rate: 50, send: sync, resend: unknown}], consumers: [{count: 1}]}]
faults: [{at: 15s, duration: 12s, action: pause, selector: primary}]
x-race:
  - {side: read, rule: rocketmq.slave-polling}
x-must:
  - {side: read, kind: down, rule: rocketmq.slave-polling, partitions: 4}
x-must-not:
  - {side: read, rule: rocketmq.slave-polling, partitions: ..3, for: 5..}   # a queue that waits for a rebalance has other gaps, and less than one poll of 5 s
