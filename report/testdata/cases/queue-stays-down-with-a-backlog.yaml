# The backlog waits in a queue that is never restarted.
name: queue-stays-down-with-a-backlog
duration: 90s
systems:
  rabbitmq: {version: "4.0", nodes: 1, queue: {x-message-ttl: 30000}}
streams:
  - {name: t0, home: n1, partitions: 1, producers: [{rate: 80, at: n1}], consumers: [{prefetch: 10, process: 20ms}]}
faults:
  - {at: 30s, duration: 3s, action: disk-error, error: EIO, selector: n1}
x-must:
  - {side: read, kind: down, open: true, rule: rabbitmq.queue-given-up, length: 59..61}
