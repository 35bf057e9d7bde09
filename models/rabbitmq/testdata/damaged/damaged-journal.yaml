# The journal of rabbit_queue_index has no checksums, so the damaged message is delivered as it is.
name: damaged-journal
duration: 60s
boot: {os: 2s}
drain: {quiet: 40s}
streams:
  - {name: t, partitions: 1, messageSize: 1KiB, producers: [{rate: 20}], consumers: [{count: 1, start: drain}]}
systems:
  rabbitmq: {version: "3.12", nodes: 1, queue: {x-queue-type: classic}}
faults:
  - {at: 10s, duration: 5s, action: kill, selector: n1}
  - {at: 14s, action: disk-corrupt, selector: n1, path: "journal.jif", what: flip, offset: 50000}
