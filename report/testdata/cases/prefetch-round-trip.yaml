# With a prefetch of 1, the round trip costs more than the processing.
name: prefetch-round-trip
duration: 20s
systems:
  rabbitmq: {version: "4.2"}
streams: [{name: q, queue: {x-queue-type: quorum}, producers: [{rate: 300}], consumers: [{count: 1, prefetch: 1, process: 1ms}]}]
x-must:
  - {side: read, rule: rabbitmq.prefetch-starves, setting: consumer.prefetch=1}
