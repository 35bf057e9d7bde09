# The consumer only empties its buffer.
name: buffer-of-a-deleted-queue
duration: 120s
systems:
  rabbitmq: {version: "3.6.12", queue: {x-expires: 15000}}
streams:
  - {name: t0, producers: [{rate: 50}], consumers: [{heartbeat: 10s, prefetch: 20}]}
faults:
  - {at: 20s, duration: 60s, action: pause, selector: consumer-0}
x-must:
  - {side: read, kind: down, entry: stands, rule: common.client-paused, for: 59..61}
