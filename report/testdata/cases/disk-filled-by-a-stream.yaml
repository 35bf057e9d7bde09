# There is no backlog.
name: disk-filled-by-a-stream
duration: 180s
systems: {rabbitmq: {version: "3.10", queue: {x-queue-type: stream, x-max-age: 60s, x-stream-max-segment-size-bytes: 10000000}}}
streams: [{name: q, messageSize: 32KiB, producers: [{rate: 50}], consumers: [{prefetch: 100}]}]
disk: {capacity: 120MB}
x-must:
  - {side: write, rule: rabbitmq.stream-fills-disk, setting: broker.disk_free_limit}
