# The round trip causes the lag, not the occasional failure.
name: latency-beside-failures
duration: 80s
systems:
  rabbitmq: {version: "4.2", queue: {x-queue-type: quorum}}
streams: [{name: q, partitions: 1, producers: [{rate: 50}], consumers: [{count: 2, prefetch: 1, process: 20ms, fail: 10%}]}]
faults: [{at: 15s, duration: 30s, action: delay, latency: 40ms, between: [consumers, brokers]}]
x-view: result
x-must:
  - {side: read, rule: rabbitmq.prefetch-round-trip, setting: consumer.prefetch}
x-must-not:
  - {rule: rabbitmq.requeue-loop}
  - {rule: harm.keeps-failing}
  - {rule: harm.failed-repeatedly}
