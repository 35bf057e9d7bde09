# The holder of the lock is running.
name: broadcast-locked-out
duration: 90s
systems:
  rocketmq: {version: "4.9"}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 50, send: sync, maxInFlight: 8, keys: 16}], consumers: [{count: 2, orderly: true, messageModel: BROADCASTING, process: 5ms}]}
faults: [{at: 18s, duration: 15s, action: client-crash, selector: consumer-0}, {at: 50s, duration: 8s, action: reset, between: [consumer-1, broker-a-0]}]
x-must:
  - {side: read, rule: rocketmq.broadcast-lock, host: consumer-0}
