# The crash closes the connection in the middle of a message. The consumer never misses a heartbeat timeout, so it is not to blame later.
name: blocking-consumer-cut-off-once
duration: 100s
systems:
  rabbitmq: {version: "3.13", nodes: 1}
streams: [{name: q, producers: [{rate: 0.2}], consumers: [{process: 12s, blocking: true, heartbeat: 10s, prefetch: 1}]}]
faults:
  - {at: 15s, duration: 5s, action: kill, selector: n1}
  - {at: 60s, duration: 20s, action: pause, selector: n1}
x-view: result
x-must:
  - {side: read, rule: common.server-paused, host: n1}
x-must-not:
  - {rule: rabbitmq.blocking-consumer}
