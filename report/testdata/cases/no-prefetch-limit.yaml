name: no-prefetch-limit
duration: 5s
systems:
  rabbitmq: {version: "3.12", nodes: 1}
streams:
  - {name: jobs, producers: [{rate: 10}], consumers: [{prefetch: 0, process: 1s}, {prefetch: 0, process: 10ms}]}
x-view: result
x-must:
  - {side: read, rule: rabbitmq.prefetched-elsewhere, host: consumer-0, setting: consumer.prefetch=0, names: 1}
