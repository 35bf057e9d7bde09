# A consumer that lives for 3 s and needs 4 s for a message finishes none.
name: crash-loop-discards-work
duration: 40s
streams:
  - {name: work, queue: {x-queue-type: quorum}, producers: [{rate: 2}], consumers: [{count: 1, prefetch: 50, process: 4s}]}
systems:
  rabbitmq: {version: "4.0"}
faults:
  - {at: 1s, duration: 1s, every: 4s, times: 8, action: client-crash, selector: consumer-0}
drain: {quiet: 10s, limit: 20s}
x-must:
  - {side: read, rule: backlog.starts-over, names: 4}
