# Every step of a rolling restart is on the first screen.
name: rolling-restart
duration: 70s
systems:
  rabbitmq: {version: "3.13", queue: {x-queue-type: quorum}}
streams:
  - {name: t0, partitions: 3, producers: [{rate: 10}], consumers: [{count: 1}]}
operations: [{at: 10s, do: restart, order: [n1, n2, n3], wait: ready, pause: 5s}]
x-must:
  - {event: operation, host: n1}
  - {event: operation, host: n2}
  - {event: operation, host: n3}
  - {event: operation, text: "and is up again at"}
