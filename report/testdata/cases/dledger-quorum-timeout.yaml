# The leader gives up before the producer does.
name: dledger-quorum-timeout
duration: 120s
systems:
  rocketmq: {version: "4.9", mode: dledger}
streams: [{name: t, partitions: 4, producers: [{rate: 20, send: sync, missed: drop}], consumers: [{count: 1}]}]
faults: [{at: 20s, action: delay, between: [primary, slave(a)], latency: 2s, jitter: 500ms, duration: 50s}]
x-must:
  - {harm: duplicate, rule: rocketmq.retried-error, names: SYSTEM_ERROR}
x-must-not:
  - {rule: rocketmq.retried-in-doubt}
  - {rule: harm.stored-late}
