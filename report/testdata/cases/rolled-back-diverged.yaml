# From 4.1 on, n3 never follows the new leader. That is a result, not an invalid run.
name: rolled-back-diverged
duration: 140s
systems:
  rabbitmq: {version: "4.2"}
streams:
  - {name: ev, home: n1, queue: {x-queue-type: quorum}, producers: [{rate: 50, at: n1}], consumers: [{at: n3, prefetch: 30, process: 14ms}]}
faults:
  - {at: 5s, action: disk-lie, selector: n1+n2, mode: all, duration: 30s}
  - {at: 30s, action: power-loss, selector: n1+n2, mode: all, duration: 15s}
x-race:
  - {side: read, rule: rabbitmq.consumer-out-of-sequence}
x-must:
  - {side: read, rule: rabbitmq.consumer-out-of-sequence}
