# There is no backlog.
name: disk-filled-by-the-wal
duration: 150s
disk: {capacity: 120MB}
systems:
  rabbitmq: {version: "4.0.5", queue: {x-queue-type: quorum}}
streams:
  - {name: t0, messageSize: 16KiB, producers: [{rate: 50}], consumers: [{prefetch: 20}]}
x-must:
  - {side: write, rule: rabbitmq.wal-fills-disk, setting: broker.disk_free_limit}
