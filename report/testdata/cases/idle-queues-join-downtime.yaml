# A queue that was drained does not stall again while nothing waits in it.
name: idle-queues-join-downtime
duration: 130s
systems:
  rocketmq: {version: "4.3", brokerGroups: 2, slaves: 0}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 60, send: sync}], consumers: [{count: 3}]}
faults:
  - {at: 15s, action: stop, selector: broker-a-0, duration: 30s}
  - {at: 35s, action: stop, selector: broker-b-0, duration: 30s}
x-race:   # a consumer pulls from the restarted broker before it sends a heartbeat
  - {side: read, kind: down, from: 65..70, blocker: subscription}
x-must:
  - {side: read, kind: down, entry: resumed, from: 65.., rule: rocketmq.subscription-unknown}
