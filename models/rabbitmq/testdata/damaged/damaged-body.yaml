# rabbit_classic_queue_store_v2:read_from_disk crashes the queue at the wrong checksum, and its recovery drops that message.
name: damaged-body
duration: 60s
boot: {os: 2s}
drain: {quiet: 40s}
streams:
  - {name: t, partitions: 1, messageSize: 1KiB, producers: [{rate: 20}], consumers: [{count: 1, start: drain}]}
systems:
  rabbitmq: {version: "4.2", nodes: 1, queue: {x-queue-type: classic}}
faults:
  - {at: 10s, duration: 5s, action: stop, selector: n1}
  - {at: 14s, action: disk-corrupt, selector: n1, path: "*.qs", what: flip, offset: 50000}
