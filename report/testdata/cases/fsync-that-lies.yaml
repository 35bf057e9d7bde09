# SYNC_FLUSH does not help.
name: fsync-that-lies
duration: 80s
systems:
  rocketmq: {version: "4.9", slaves: 0, broker: {flushDiskType: SYNC_FLUSH}}
streams: [{name: t0, partitions: 4, producers: [{rate: 60, send: sync, maxInFlight: 8}], consumers: [{count: 1}]}]
faults: [{at: 10s, duration: 21s, action: disk-lie, selector: "broker-a-0"}, {at: 30s, duration: 10s, action: power-loss, selector: "broker-a-0", crash: all}, ]
x-view: result
x-must:
  - {harm: discarded, rule: harm.disk-lied}
  - {side: read, kind: down, open: true}
  - {event: stands, text: "the messages that wait are never delivered"}
