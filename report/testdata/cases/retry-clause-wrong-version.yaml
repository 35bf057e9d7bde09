# The duplicates come from retries, so the report must not say that there was no time for any.
name: retry-clause-wrong-version
duration: 90s
systems:
  rocketmq: {version: "5.3", brokerGroups: 2, slaves: 0, broker: {flushDiskType: SYNC_FLUSH}}
streams:
  - {name: orders, partitions: 4, producers: [{rate: 80, send: sync, maxInFlight: 10}], consumers: [{count: 2}]}
faults:
  - {at: 20s, duration: 15s, action: disk-stall, selector: broker-b-0}
x-must:
  - {harm: duplicate, rule: rocketmq.retried-in-doubt}
x-must-not:
  - {rule: harm.client-rule}
