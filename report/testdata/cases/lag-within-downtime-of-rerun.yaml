# Lag that a rerun counts as the end of its downtime is not gone there.
name: lag-within-downtime-of-rerun
duration: 130s
systems:
  rabbitmq: {version: "3.11", queue: {x-queue-type: quorum}}
streams:
  - {name: results, partitions: 1, producers: [{rate: 40}], consumers: [{prefetch: 5, process: 5ms}]}
  - {name: keepalives, partitions: 1, producers: [{rate: 10}], consumers: [{prefetch: 5}]}
faults:
  - {at: 10s, action: pause, selector: consumer-0, duration: 75s}
operations:
  - {at: 35s, do: restart, order: [n1, n2, n3], wait: ready, pause: 5s}
x-reruns: true
x-must:
  - {side: read, kind: lagging, rule: backlog.after-downtime, from: 84..86}
x-must-not:
  - {side: read, kind: lagging, needs: op-1}
