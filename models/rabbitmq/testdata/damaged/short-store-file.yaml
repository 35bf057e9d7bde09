# rabbit_msg_store:read_from_disk crashes the queue at the first message beyond the end, also after each restart of the queue.
name: short-store-file
duration: 60s
boot: {os: 2s}
drain: {quiet: 40s}
streams:
  - {name: t, partitions: 1, messageSize: 8KiB, producers: [{rate: 20}], consumers: [{count: 1, start: drain}]}
systems:
  rabbitmq: {version: "4.2", nodes: 1, queue: {x-queue-type: classic}}
faults:
  - {at: 10s, duration: 5s, action: stop, selector: n1}
  - {at: 14s, action: disk-corrupt, selector: n1, path: "*.rdq", what: truncate, offset: 50000}
