# A replica that has lost its connection counts for no majority until it is restarted.
name: detached-stream-replica
duration: 180s
systems:
  rabbitmq: {version: "3.13"}
streams:
  - {name: t, queue: {x-queue-type: stream}, home: n1, producers: [{rate: 20, at: n2}], consumers: [{at: n3, prefetch: 20}]}
faults:
  - {at: 10s, action: partition, between: [n1, n3], duration: 120s}
x-must:
  - {side: write, rule: rabbitmq.stream-replica-reconnecting, host: n2}
x-must-not:
  - {blocker: unknown}
