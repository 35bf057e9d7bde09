# No heartbeat is missed, so its timeout decides nothing.
name: same-waits-in-other-incidents
duration: 90s
systems:
  rabbitmq: {version: "3.11", queue: {x-queue-type: quorum}}
streams:
  - {name: t, partitions: 1, producers: [{rate: 50, heartbeat: 5s, resend: unknown}], consumers: [{count: 2, heartbeat: 5s, prefetch: 16, process: 10ms}]}
faults:
  - {at: 15s, action: loss, selector: n1, percent: 40%, duration: 40s}
x-reruns: true
x-must:
  - {side: read, kind: lagging}
x-must-not:
  - {needs: consumer.heartbeat}
