# Messages wait in the slow consumer while the fast one is idle.
name: slow-consumer-prefetches
duration: 90s
systems:
  rabbitmq: {version: "3.13"}
streams: [{name: q, producers: [{rate: 20}], consumers: [{count: 1, prefetch: 100, process: 500ms}, {count: 1, prefetch: 100, process: 5ms}]}]
faults: [{at: 30s, duration: 10s, action: client-crash, selector: consumer-1}]
x-must:
  - {side: read, rule: rabbitmq.prefetched-elsewhere, host: consumer-0, setting: consumer.prefetch=100, names: 500}
