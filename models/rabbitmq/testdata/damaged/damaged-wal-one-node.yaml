# ra_log_wal:is_last_record refuses the file, so the node does not start, and serves none of its messages.
name: damaged-wal-one-node
duration: 60s
boot: {os: 2s}
drain: {quiet: 40s}
streams:
  - {name: t, partitions: 1, messageSize: 1KiB, producers: [{rate: 20}], consumers: [{count: 1, start: drain}]}
systems:
  rabbitmq: {version: "3.13", nodes: 1, queue: {x-queue-type: quorum}}
faults:
  - {at: 10s, duration: 5s, action: kill, selector: n1}
  - {at: 14s, action: disk-corrupt, selector: n1, path: "*.wal", what: flip, offset: 50000}
