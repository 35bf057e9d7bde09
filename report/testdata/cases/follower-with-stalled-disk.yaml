# A fetcher that is blocked in an append does not time out and fetch again, so the follower leaves the ISR.
name: follower-with-stalled-disk
duration: 120s
systems:
  kafka: {version: "3.9", coordination: kraft, topic: {replication.factor: 3, min.insync.replicas: 2}}
streams:
  - {name: ev, partitions: 1, producers: [{rate: 40, send: sync}], consumers: [{count: 1}]}
faults: [{at: 15s, duration: 70s, action: disk-full, selector: broker-2, fill: 100%}, {at: 35s, duration: 45s, action: disk-stall, selector: broker-3}, ]
x-must:
  - {event: in-sync, host: broker-3, text: "leaves the ISR"}
