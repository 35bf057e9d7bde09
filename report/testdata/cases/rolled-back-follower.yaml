# n3 lets the new leader overwrite its log, so the queue has a majority without n1.
name: rolled-back-follower
duration: 140s
systems:
  rabbitmq: {version: "3.13"}
streams:
  - {name: ev, home: n1, queue: {x-queue-type: quorum}, producers: [{rate: 50, at: n1}], consumers: [{at: n3, prefetch: 30, process: 14ms}]}
faults:
  - {at: 5s, action: disk-lie, selector: n1+n2, mode: all, duration: 30s}
  - {at: 30s, action: power-loss, selector: n1+n2, mode: all, duration: 15s}
  - {at: 110s, action: kill, selector: n1, duration: 10s}
x-race:
  - {side: read, rule: rabbitmq.consumer-out-of-sequence}
x-must:
  - {side: read, rule: rabbitmq.consumer-out-of-sequence}
x-must-not:
  - {rule: rabbitmq.member-behind, host: n3}
