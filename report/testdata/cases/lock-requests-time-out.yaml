# The same latency only delays a consumer that still has its lock.
name: lock-requests-time-out
duration: 130s
systems:
  rocketmq: {version: "5.1.3"}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 40, send: sync, keys: 16}], consumers: [{count: 2, orderly: true}]}
faults: [{at: 15s, duration: 80s, action: delay, between: [consumer-0, brokers], latency: 700ms}, ]
x-must:
  - {side: read, rule: rocketmq.lock-timeout}
