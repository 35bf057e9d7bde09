# Each round of deliveries needs a commit on the slow disk.
name: prefetch-with-a-slow-majority
duration: 90s
systems:
  rabbitmq: {version: "4.2", queue: {x-queue-type: quorum}}
streams: [{name: orders, partitions: 1, producers: [{rate: 100}], consumers: [{count: 2, prefetch: 10}]}]
faults: [{at: 10s, duration: 60s, action: disk-slow, selector: n2, latency: 800ms}, {at: 25s, duration: 25s, action: kill, selector: n1}, ]
x-must:
  - {side: read, rule: rabbitmq.prefetch-round-trip, setting: consumer.prefetch}
