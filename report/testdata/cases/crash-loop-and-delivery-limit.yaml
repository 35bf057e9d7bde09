# No incarnation lives long enough to finish a message.
name: crash-loop-and-delivery-limit
duration: 130s
streams:
  - {name: work, queue: {x-queue-type: quorum}, producers: [{rate: 20}], consumers: [{count: 1, prefetch: 50, process: 4s}]}
systems:
  rabbitmq: {version: "4.0"}
faults:
  - {at: 5s, duration: 1s, every: 4s, times: 25, action: client-crash, selector: consumer-0}
drain: {quiet: 20s, limit: 60s}
x-must:
  - {side: read, rule: backlog.starts-over}
x-must-not:
  - {rule: backlog.other-partitions}
