# Latency alone would cause no lag.
name: stream-prefetch-and-latency
duration: 100s
systems:
  rabbitmq: {version: "3.11", queue: {x-queue-type: stream, x-max-length-bytes: 2000000, x-stream-max-segment-size-bytes: 500000}}
streams: [{name: t0, partitions: 1, producers: [{rate: 100}], consumers: [{prefetch: 10}]}]
faults: [{at: 10s, duration: 60s, action: delay, between: [consumers, brokers], latency: 200ms}, {at: 50s, duration: 15s, action: kill, selector: primary}, ]
x-must:
  - {side: read, rule: rabbitmq.prefetch-round-trip, setting: consumer.prefetch}
